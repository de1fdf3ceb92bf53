import { DEFAULT_NETWORK } from '#shared/engine/header.ts';
import type { View } from '#shared/scene/view.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';

type Steps = LessonDefinition['script']['steps'];

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const [FIRST, SECOND, THIRD, END] = [2000, 4000, 8000, 15_000];

type SlowLink = [from: string, to: string[], delay: number];

/**
 * One voter hears `second` first and the other two hear `first` first, so that one double vote gives both a majority. The
 * link between the candidates is slow, or the winner would reach the other before its votes did.
 */
function race(start: number, first: string, second: string, supporter: string): Steps {
  const others = NODES.filter((node) => ![first, second, supporter].includes(node));
  return election(
    start,
    [first, second],
    [
      [first, [supporter], 60],
      [second, others, 60],
      [first, [second], 400],
      [second, [first], 400],
    ],
  );
}

/** n5 hears that n1 leads before any second vote reaches it, which saves the two leaders for the next round. */
const headStart = election(
  FIRST,
  ['n1', 'n5'],
  [
    ['n1', ['n4'], 60],
    ['n5', ['n1', 'n2', 'n3'], 400],
  ],
);

function election(start: number, candidates: string[], links: SlowLink[]): Steps {
  return [
    ...links.map(([from, to, delay]) => ({ at: start, do: 'link' as const, from, to, delay })),
    ...candidates.map((node) => ({ at: start + 100, do: 'timeout' as const, node })),
    { at: start + 1200, do: 'link', from: NODES, to: NODES, delay: DEFAULT_NETWORK.delay },
  ];
}

function writes(at: number, key: string, ...sent: [node: string, value: string][]): Steps {
  return sent.map(([node, value], index) => ({ at: at + 300 * index, do: 'write', node, key, value }));
}

const WRITES_AT = 2000;
const demonstration = [
  ...race(0, 'n1', 'n5', 'n4'),
  ...writes(WRITES_AT, 'colour', ['n1', 'orange'], ['n5', 'blue']),
];

const confirmed = (count: number): RunPredicate => ({
  ops: { kind: 'write', class: 'ok' },
  count,
  run: 'double',
});
const splitBrain: RunPredicate = { all: [confirmed(2), { held: 'colour', distinct: 2, run: 'double' }] };
const oneLeader: RunPredicate = { not: { mishap: 'two leaders' } };
const ballots: View = { kind: 'votes', logs: false };
const without = (...hide: string[]): View => ({ ...ballots, messages: { hide } });
const votesOnly = without('leader', 'ok', 'heartbeat', 'commit', 'write', 'no', 'vote?');
/** The candidates of the bots' runs stand at the two ends, and the voter that they share in the middle. */
const places: View['places'] = { n1: [14, 30], n2: [32, 78], n3: [50, 22], n4: [68, 78], n5: [86, 30] };
const twoLeaders = (run: string): RunPredicate => ({ mishap: 'two leaders', run });

export const electionByHand: LessonDefinition = {
  script: {
    seed: 1,
    system: 'etcd',
    // Elections start only where the script says so: nobody times out by itself before the lesson is over.
    knobs: { byHand: true, preVote: false, checkQuorum: false, heartbeatMs: 500, electionMs: 20_000 },
    nodes: 5,
    until: END,
    steps: [
      { at: 500, do: 'timeout', node: 'n3' },
      ...headStart,
      ...race(SECOND, 'n2', 'n4', 'n5'),
      ...writes(SECOND + WRITES_AT, 'colour', ['n2', 'orange'], ['n4', 'blue']),
      { at: THIRD, do: 'cut', between: [NODES.slice(0, 2), NODES.slice(2)] },
      { at: THIRD + 100, do: 'timeout', node: 'n1' },
      { at: THIRD + 100, do: 'timeout', node: 'n5' },
      { at: THIRD + 1000, do: 'timeout', node: 'n1' },
      { at: THIRD + 1000, do: 'timeout', node: 'n5' },
      ...writes(THIRD + 1500, 'fruit', ['n1', 'apple'], ['n5', 'pear']),
    ],
  },
  runs: {
    double: {
      until: 4000,
      steps: [...demonstration, { at: 0, do: 'decide', node: 'n3', decision: 'vote/1/n5', option: 'grant' }],
    },
    single: { until: 4000, steps: demonstration },
    restart: {
      until: 1500,
      steps: [
        { at: 100, do: 'timeout', node: 'n1' },
        { at: 900, do: 'crash', node: 'n3' },
        { at: 1200, do: 'restart', node: 'n3' },
      ],
    },
  },
  view: { ...ballots, places },
  slides: [
    { kind: 'scene', id: 'practice', until: FIRST, view: votesOnly, focus: [] },
    { kind: 'scene', id: 'round-1', until: SECOND, hidden: true },
    { kind: 'debrief', id: 'debrief-1', from: FIRST, damage: ['two leaders'], view: votesOnly, focus: [] },
    { kind: 'question', about: { run: 'single', at: 101 }, focus: ['n1', 'n5'], preview: [] },
    { kind: 'scene', id: 'round-2', until: THIRD, hidden: true },
    { kind: 'debrief', id: 'debrief-2', from: SECOND, view: without('all'), focus: [] },
    { kind: 'scene', id: 'round-3', until: END, hidden: true },
    {
      kind: 'debrief',
      id: 'debrief-3',
      from: THIRD,
      damage: ['two leaders'],
      view: { ...ballots, requests: 0 },
      focus: [],
    },
    { kind: 'moment', id: 'moment-3', decision: 'claim', otherwise: 'decline', side: 'node' },
    {
      kind: 'scene',
      id: 'double-vote',
      run: 'double',
      until: WRITES_AT,
      view: votesOnly,
      focus: ['n3'],
      when: { mishap: 'two leaders' },
    },
    {
      kind: 'scene',
      id: 'single-vote',
      run: 'single',
      until: WRITES_AT,
      view: votesOnly,
      focus: ['n3'],
      when: oneLeader,
    },
    {
      kind: 'result',
      picture: {
        run: 'double',
        from: WRITES_AT,
        view: {
          ...without('all'),
          nodes: ['n1', 'n3', 'n5'],
          places: { n1: [32, 50], n3: [50, 50], n5: [68, 50] },
        },
        focus: ['n3'],
      },
    },
  ],
  choices: [
    twoLeaders('single'),
    { all: [twoLeaders('double'), { not: twoLeaders('single') }] },
    { not: twoLeaders('double') },
  ],
  expected: 1,
  also: splitBrain,
  apply: {
    expected: 1,
    about: { run: 'restart', at: 1200 },
    preview: [1200],
    view: { ...ballots, nodes: ['n1', 'n3'], places: {} },
    focus: ['n3'],
    answer: {
      id: 'remembered',
      run: 'restart',
      from: 900,
      view: { ...without('all'), nodes: ['n1', 'n3'], places: {} },
      focus: ['n3'],
    },
  },
  summary: { run: 'single', until: WRITES_AT, view: votesOnly, focus: ['n3'] },
};
