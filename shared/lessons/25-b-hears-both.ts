import type { View } from '#shared/scene/view.ts';
import type { ScriptStep } from '#shared/simulate/script.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

const succeeds = (at: string | string[]): RunPredicate => ({
  ops: { phase: 'during', at },
  are: { class: 'ok' },
});
const fails = (at: string | string[]): RunPredicate => ({
  ops: { phase: 'during', at, class: 'ok' },
  count: 0,
});
const stepsLedBy = (node: string): ScriptStep[] => [
  { at: 3000, do: 'lead', node },
  { at: 5000, do: 'write', node: 'n3', key: 'colour', value: 'grey' },
  { at: 7000, do: 'cut', between: ['n1', 'n3'] },
  { at: 11000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
  { at: 13000, do: 'write', node: 'n2', key: 'colour', value: 'purple' },
  { at: 15000, do: 'write', node: 'n3', key: 'colour', value: 'orange' },
];
const copies: View = { kind: 'copies', keys: ['colour'], messages: { hide: ['commit'] } };
const heartbeats: View = { ...copies, messages: { show: ['heartbeat'] } };
const star: View = {
  ...copies,
  messages: { hide: ['commit', 'ok'] },
  places: { n1: [50, 50], n2: [26, 18], n3: [74, 18], n4: [26, 82], n5: [74, 82] },
};

export const bHearsBoth: LessonDefinition = {
  claims: ['D15', 'T1'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 3,
    until: 26000,
    steps: stepsLedBy('n1'),
  },
  runs: {
    hub: { steps: stepsLedBy('n2') },
    star: {
      nodes: 5,
      until: 10000,
      steps: [
        { at: 3000, do: 'lead', node: 'n1' },
        { at: 5000, do: 'write', node: 'n1', key: 'colour', value: 'grey' },
        { at: 7000, do: 'shape', shape: 'star' },
        { at: 9000, do: 'write', node: 'n4', key: 'colour', value: 'orange' },
      ],
    },
  },
  view: { ...copies, places: { n1: [29, 76], n2: [50, 20], n3: [71, 76] } },
  slides: [
    { kind: 'scene', id: 'leader', from: 4800, until: 5000, focus: ['n1'], view: heartbeats },
    {
      kind: 'scene',
      id: 'write',
      until: 7000,
      view: sequence(['n3', 'n1', 'n2'], ['commit', 'ok']),
      when: { held: 'colour', is: 'grey' },
    },
    { kind: 'question', preview: [7000, 11000, 13000, 15000] },
    { kind: 'scene', id: 'partition', until: 11000, view: heartbeats },
    {
      kind: 'scene',
      id: 'at-leader',
      until: 13000,
      view: { ...copies, kind: 'quorum' },
      when: succeeds('n1'),
    },
    {
      kind: 'scene',
      id: 'at-bridge',
      until: 15000,
      view: { ...copies, messages: { hide: ['commit', 'ok'] } },
      when: succeeds('n2'),
    },
    {
      kind: 'scene',
      id: 'cut-off',
      until: 26000,
      view: heartbeats,
      when: fails('n3'),
    },
    { kind: 'result', picture: { view: { kind: 'timeline', nodes: ['n2', 'n1', 'n3'], from: 7000 } } },
    {
      kind: 'scene',
      id: 'hub-writes',
      run: 'hub',
      from: 15000,
      until: 26000,
      view: { ...copies, messages: { hide: ['commit', 'ok'] } },
      when: succeeds(['n1', 'n2', 'n3']),
    },
  ],
  choices: [
    { all: [succeeds(['n1', 'n2']), fails('n3')] },
    succeeds(['n1', 'n2', 'n3']),
    { all: [succeeds('n2'), fails(['n1', 'n3'])] },
    fails(['n1', 'n2', 'n3']),
  ],
  expected: 0,
  apply: {
    expected: 1,
    about: { run: 'star', at: 7000 },
    preview: [7000],
    view: star,
    answer: {
      id: 'through-leader',
      run: 'star',
      from: 9000,
      view: star,
      when: { held: 'colour', is: 'orange' },
    },
  },
};
