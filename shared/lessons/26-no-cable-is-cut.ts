import type { View } from '#shared/scene/view.ts';
import type { ScriptStep } from '#shared/simulate/script.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

const timed: View = {
  kind: 'latency',
  keys: ['colour'],
  timeout: 7000,
  messages: { hide: ['commit', 'ok', 'heartbeat'] },
};
const copies: View = { kind: 'copies', keys: ['colour'] };
const confirmed = (run = 'main'): RunPredicate => ({ ops: { value: 'blue' }, are: { class: 'ok' }, run });
const unconfirmed = (run = 'main'): RunPredicate => ({ ops: { value: 'blue', class: 'ok' }, count: 0, run });
const stepsWith = (...fault: ScriptStep[]): ScriptStep[] => [
  { at: 3000, do: 'lead', node: 'n4' },
  { at: 5000, do: 'write', node: 'n2', key: 'colour', value: 'grey' },
  ...fault,
  // Before n1 misses its leader, so that it still forwards the write.
  { at: 7200, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
  { at: 16000, do: 'read', node: 'n3', key: 'colour' },
  { at: 16000, do: 'read', node: 'n4', key: 'colour' },
  { at: 16000, do: 'read', node: 'n5', key: 'colour' },
];
const delayedBy = (delay: number): ScriptStep[] =>
  stepsWith(
    { at: 7000, do: 'link', from: 'A', to: 'B', delay },
    { at: 7000, do: 'link', from: 'B', to: 'A', delay },
  );
const roundTrip = sequence(['n1', 'n4'], ['heartbeat', 'ok', 'commit', 'pre-vote'], { durations: true });

export const noCableIsCut: LessonDefinition = {
  claims: ['D16', 'M6', 'RF5', 'IM3', 'DP3', 'D4', 'R1'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 18000,
    steps: stepsWith({ at: 7000, do: 'cause', cause: 'firewall-rule', from: 'B', to: 'A' }),
  },
  runs: {
    busy: { steps: delayedBy(300) },
    congested: { steps: delayedBy(6000) },
    frozen: {
      nodes: 3,
      groups: {},
      until: 12000,
      steps: [
        { at: 3000, do: 'lead', node: 'n1' },
        { at: 4000, do: 'write', node: 'n1', key: 'colour', value: 'grey' },
        { at: 5000, do: 'pause', node: 'n1' },
      ],
    },
  },
  view: { ...timed, places: { n1: [58, 22], n2: [58, 78], n3: [62, 16], n4: [36, 50], n5: [62, 84] } },
  slides: [
    {
      kind: 'scene',
      id: 'write',
      from: 5000,
      until: 7000,
      view: { ...roundTrip, nodes: ['n2', 'n4'] },
      when: { held: 'colour', is: 'grey' },
    },
    { kind: 'question', preview: [7000, 7200], view: copies },
    { kind: 'scene', id: 'blocked', until: 16000, view: roundTrip, when: unconfirmed() },
    {
      kind: 'scene',
      id: 'majority',
      until: 18000,
      view: { kind: 'timeline', from: 7000 },
      when: { ops: { kind: 'read' }, are: { got: 'blue' } },
    },
    { kind: 'scene', id: 'busy', run: 'busy', from: 7200, until: 16000, view: roundTrip, when: confirmed() },
    {
      kind: 'scene',
      id: 'congested',
      run: 'congested',
      from: 7200,
      until: 16000,
      view: roundTrip,
      when: { all: [unconfirmed(), { held: 'colour', distinct: 2 }] },
    },
    {
      kind: 'result',
      picture: { run: 'congested', from: 7000, view: { kind: 'timeline', nodes: ['n1', 'n4'], from: 7000 } },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'busy', 'congested'],
      tableOnly: true,
      checks: [{ id: 'confirmed', when: confirmed() }],
      when: { all: [unconfirmed(), unconfirmed('congested')] },
    },
  ],
  choices: [
    { all: [confirmed(), confirmed('busy'), confirmed('congested')] },
    { all: [unconfirmed(), confirmed('busy'), confirmed('congested')] },
    { all: [unconfirmed(), confirmed('busy'), unconfirmed('congested')] },
    { all: [unconfirmed(), unconfirmed('busy'), unconfirmed('congested')] },
  ],
  expected: 2,
  also: { ops: { kind: 'read' }, are: { got: 'blue' }, run: 'congested' },
  apply: {
    expected: 0,
    about: { run: 'frozen', at: 5000 },
    preview: [5000],
    view: { ...copies, places: {} },
    answer: {
      id: 'silence',
      run: 'frozen',
      from: 4800,
      view: sequence(['n1', 'n3', 'n2'], ['leader', 'heartbeat', 'no', 'vote?', 'ok', 'commit']),
    },
  },
};
