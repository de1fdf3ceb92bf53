import type { View } from '#shared/scene/view.ts';
import type { ScriptStep } from '#shared/simulate/script.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

const interrupted = (crash: string): ScriptStep => ({
  at: 5000,
  do: 'transfer',
  node: 'n1',
  key: 'alice',
  to: 'bob',
  value: 25,
  options: { crash },
});
const first: ScriptStep = { at: 2000, do: 'transfer', node: 'n1', key: 'alice', to: 'bob', value: 10 };
const accounts: View = { kind: 'locks', keys: ['alice', 'bob'] };
/** The coordinator and the two banks, without the messages that have these words. */
const banks = (...hide: string[]): View => sequence(['n3', 'n1', 'n4'], hide);
const second = { kind: 'transfer', value: 5 } as const;
const blocked: RunPredicate = { ops: second, are: { class: 'fail' } };
/** Alice and Bob have 200 between them, whichever transfers were made. */
const moneyIsRight: RunPredicate = {
  any: [90, 85, 65, 60].map((alice) => ({
    all: [
      { held: 'alice', is: alice },
      { held: 'bob', is: 200 - alice },
    ],
  })),
};
const later: ScriptStep[] = [
  { at: 9000, do: 'transfer', node: 'n2', key: 'alice', to: 'bob', value: 5 },
  { at: 17000, do: 'restart', node: 'n1' },
  { at: 24000, do: 'read', node: 'n3', key: 'alice' },
  { at: 24000, do: 'read', node: 'n4', key: 'bob' },
];

export const coordinatorDies: LessonDefinition = {
  claims: ['C5', 'S1', 'C7'],
  script: {
    seed: 1,
    system: 'two-phase-commit',
    workload: 'bank',
    nodes: 4,
    until: 26000,
    steps: [first, interrupted('before-deciding'), ...later],
  },
  runs: {
    guess: {
      knobs: { heuristic: 'abort', heuristicAfter: 2000, cooperative: false },
      steps: [first, interrupted('after-telling-one'), ...later],
    },
    unasked: {
      until: 8000,
      steps: [{ at: 1000, do: 'isolate', node: 'n4' }, first],
    },
  },
  view: { ...accounts, places: { n1: [44, 17], n2: [72, 17], n3: [18, 80], n4: [70, 80] } },
  slides: [
    // Both votes are on their way.
    { kind: 'scene', id: 'prepare', until: 2019, view: banks() },
    {
      kind: 'scene',
      id: 'commit',
      until: 5000,
      view: { ...banks('ok'), from: 0 },
      when: { ops: { value: 10 }, are: { class: 'ok' } },
    },
    {
      kind: 'scene',
      id: 'crash',
      until: 5500,
      view: banks(),
      when: { ops: { value: 25, class: 'ok' }, count: 0 },
    },
    { kind: 'question', preview: [9000] },
    { kind: 'scene', id: 'doubt', until: 9000, view: { ...accounts, nodes: ['n1', 'n3', 'n4'] } },
    {
      kind: 'scene',
      id: 'blocked',
      until: 17000,
      view: sequence(['n1', 'n3', 'n2', 'n4'], ['decision?', 'unknown', 'abort', 'ok']),
      when: blocked,
    },
    {
      kind: 'scene',
      id: 'restart',
      until: 26000,
      view: banks('decision?', 'unknown', 'ok'),
      when: {
        all: [{ held: 'alice', is: 90 }, moneyIsRight, { ops: { kind: 'read' }, are: { class: 'ok' } }],
      },
    },
    { kind: 'result', picture: { until: 17000, view: sequence(['n1', 'n3', 'n4', 'n2'], ['all']) } },
    {
      kind: 'scene',
      id: 'guess',
      run: 'guess',
      from: 5000,
      until: 9000,
      view: banks('ok', 'decision?'),
      when: { not: moneyIsRight },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'guess'],
      tableOnly: true,
      checks: [
        { id: 'available', when: { ops: second, are: { class: 'ok' } } },
        { id: 'correct', when: moneyIsRight },
      ],
      when: {
        all: [
          blocked,
          moneyIsRight,
          { held: 'alice', is: 60, run: 'guess' },
          { held: 'bob', is: 115, run: 'guess' },
        ],
      },
    },
  ],
  choices: [
    blocked,
    {
      all: [
        { ops: second, are: { class: 'ok' } },
        { held: 'alice', is: 60 },
      ],
    },
    {
      all: [
        { ops: second, are: { class: 'ok' } },
        { held: 'alice', is: 85 },
      ],
    },
  ],
  expected: 0,
  apply: {
    expected: 1,
    about: { run: 'unasked', at: 2000 },
    preview: [2000],
    view: { ...accounts, nodes: ['n1', 'n3', 'n4'] },
    answer: {
      id: 'no-vote',
      run: 'unasked',
      from: 2000,
      view: banks('decision?', 'ok'),
      when: { ops: { value: 10 }, are: { class: 'fail' } },
    },
  },
};
