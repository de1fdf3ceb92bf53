import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

type Steps = LessonFacts['script']['steps'];
type Slides = NonNullable<LessonFacts['slides']>;

/** The names hash to one account at each node. */
const ACCOUNTS = { n1: 'Amy', n2: 'Boris', n3: 'Cleo', n4: 'Diego', n5: 'Eva' } as const;
type Node = keyof typeof ACCOUNTS;
type Payment = readonly [payer: Node, payee: Node, amount: number];

const KNOBS = { byHand: true, cooperative: false, heuristicAfter: 2000, lockTimeout: 2500 };
const [SECOND, THIRD, END] = [5000, 14_000, 23_000];
/** Long enough for three decisions in doubt. */
const DOWN_MS = 7000;

function transfer(at: number, coordinator: Node, [payer, payee, value]: Payment): Steps[number] {
  return { at, do: 'transfer', node: coordinator, key: ACCOUNTS[payer], to: ACCOUNTS[payee], value };
}

/**
 * The coordinator's decisions reach the payers, and it crashes before they reach the payees. A short cut, made once the
 * votes are in, brings that about whatever anybody chooses. Customers then queue at the payees' locked accounts.
 */
function interrupted(start: number, coordinator: Node, payments: readonly Payment[]): Steps {
  const payees = payments.map(([, payee]) => payee);
  return [
    ...payments.map((payment) => transfer(start + 100, coordinator, payment)),
    { at: start + 270, do: 'cut', between: [[coordinator], payees] },
    { at: start + 1100, do: 'crash', node: coordinator },
    { at: start + 1150, do: 'heal' },
    ...[1600, 3700].flatMap((after) =>
      payees.map((node) => ({ at: start + after, do: 'read' as const, node, key: ACCOUNTS[node] })),
    ),
    { at: start + DOWN_MS, do: 'restart', node: coordinator },
  ];
}

function doubtRound(round: number, from: number, until: number): Slides {
  return [
    { kind: 'scene', id: `round-${round}`, until: from + DOWN_MS, hidden: true },
    { kind: 'debrief', id: `debrief-${round}`, from, focus: [] },
    { kind: 'moment', id: `moment-${round}`, decision: 'doubt', otherwise: 'wait' },
    { kind: 'scene', id: `restart-${round}`, from, until, focus: [] },
  ];
}

const moneyIsRight: Fact = { not: { mishap: 'money made or lost' } };
const isRight = (run: string): Fact => ({ not: { mishap: 'money made or lost', run } });
const [commit, abort, wait] = [isRight('commit'), isRight('abort'), isRight('wait')];
const onlyWaiting: Fact = { all: [{ not: commit }, { not: abort }, wait] };

export const commitByHand: LessonFacts = {
  id: '32-commit-by-hand',
  minutes: 15,
  script: {
    seed: 1,
    system: 'two-phase-commit',
    workload: 'bank',
    knobs: KNOBS,
    nodes: 5,
    until: END,
    steps: [
      ...(['n1', 'n2', 'n3', 'n4', 'n5'] as const).map((node) => ({
        at: 100,
        do: 'write' as const,
        node,
        key: ACCOUNTS[node],
        value: 100,
      })),
      transfer(1000, 'n3', ['n2', 'n4', 10]),
      transfer(2100, 'n5', ['n1', 'n2', 30]),
      transfer(2100, 'n1', ['n3', 'n4', 120]),
      transfer(3100, 'n4', ['n2', 'n3', 15]),
      transfer(3100, 'n3', ['n5', 'n1', 110]),
      transfer(4100, 'n2', ['n4', 'n5', 40]),
      ...interrupted(SECOND, 'n1', [
        ['n2', 'n3', 20],
        ['n4', 'n5', 300],
      ]),
      ...interrupted(THIRD, 'n5', [
        ['n3', 'n1', 250],
        ['n3', 'n4', 400],
        ['n3', 'n2', 25],
      ]),
    ],
  },
  runs: {
    commit: { knobs: { ...KNOBS, heuristic: 'commit' } },
    abort: { knobs: { ...KNOBS, heuristic: 'abort' } },
    wait: { knobs: KNOBS },
  },
  view: { kind: 'accounts' },
  slides: [
    { kind: 'scene', id: 'practice', from: 500, until: 2000, focus: ['n2', 'n3', 'n4'] },
    { kind: 'scene', id: 'round-1', until: SECOND, hidden: true },
    { kind: 'debrief', id: 'debrief-1', from: 2000, focus: [] },
    { kind: 'moment', id: 'moment-1', otherwise: 'abort' },
    { kind: 'question', preview: [SECOND + 1100] },
    ...doubtRound(2, SECOND, THIRD),
    ...doubtRound(3, THIRD, END),
    {
      kind: 'compare',
      id: 'compare',
      runs: ['commit', 'abort', 'wait'],
      checks: [
        { id: 'available', when: { ops: { kind: 'read' }, are: { class: 'ok' } } },
        { id: 'correct', when: moneyIsRight },
      ],
      // The payees of one transfer that was aborted and one that was committed.
      view: { kind: 'accounts', keys: [ACCOUNTS.n1, ACCOUNTS.n2] },
      when: onlyWaiting,
    },
    { kind: 'result' },
  ],
  choices: [
    { all: [commit, { not: abort }] },
    { all: [abort, { not: commit }] },
    onlyWaiting,
    { all: [commit, abort, wait] },
  ],
  expected: 2,
  apply: { expected: 0 },
};
