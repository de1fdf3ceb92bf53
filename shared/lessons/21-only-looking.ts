import type { View } from '#shared/scene/view.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

const balance = (at: string, got: number): RunPredicate => ({
  ops: { phase: 'during', at, kind: 'read' },
  last: { got },
});
const noAnswer = (at: string): RunPredicate => ({
  ops: { phase: 'during', at, kind: 'read', class: 'ok' },
  count: 0,
});
const copies: View = { kind: 'copies', keys: ['alice'] };
const payments: View = { ...copies, messages: { hide: ['prepare', 'yes', 'read', 'value', 'ok'] } };
const password: View = {
  kind: 'copies',
  keys: ['password'],
  nodes: ['n1', 'n3'],
  places: { n1: [50, 50], n3: [24, 50] },
};

export const onlyLooking: LessonDefinition = {
  claims: ['PP4', 'S1r', 'A8', 'D10', 'D13'],
  script: {
    seed: 1,
    system: 'primary-replica',
    nodes: 4,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4'] },
    until: 30000,
    steps: [
      { at: 2000, do: 'write', node: 'n1', key: 'alice', value: 90 },
      { at: 4000, do: 'read', node: 'n3', key: 'alice' },
      { at: 4500, do: 'read', node: 'n4', key: 'alice', options: { from: 'primary' } },
      { at: 5000, do: 'cut', between: ['A', 'B'] },
      { at: 7000, do: 'write', node: 'n2', key: 'alice', value: 10 },
      { at: 10000, do: 'read', node: 'n3', key: 'alice' },
      { at: 12000, do: 'read', node: 'n4', key: 'alice', options: { from: 'primary' } },
      { at: 19000, do: 'heal' },
      { at: 28000, do: 'read', node: 'n3', key: 'alice' },
    ],
  },
  runs: {
    lagging: {
      until: 9000,
      steps: [
        { at: 2000, do: 'write', node: 'n1', key: 'password', value: 'old' },
        { at: 4000, do: 'link', from: 'A', to: 'B', delay: 2000 },
        { at: 6000, do: 'write', node: 'n1', key: 'password', value: 'new' },
        { at: 7000, do: 'read', node: 'n3', key: 'password' },
      ],
    },
  },
  view: { ...copies, places: { n1: [35, 20], n2: [35, 78], n3: [24, 20], n4: [24, 78] } },
  slides: [
    { kind: 'scene', id: 'payment', until: 4000, view: payments, when: { held: 'alice', is: 90 } },
    { kind: 'scene', id: 'readers', until: 5000, when: { ops: { kind: 'read' }, are: { got: 90 } } },
    { kind: 'question', preview: [5000, 7000, 10000, 12000] },
    {
      kind: 'scene',
      id: 'spend',
      focus: ['n1'],
      until: 10000,
      view: payments,
      when: { ops: { kind: 'write', value: 10 }, are: { class: 'ok' } },
    },
    { kind: 'scene', id: 'replica', until: 12000, when: balance('n3', 90) },
    { kind: 'scene', id: 'primary', until: 19000, when: noAnswer('n4') },
    {
      kind: 'scene',
      id: 'heal',
      until: 30000,
      view: { ...copies, messages: { hide: ['copy?', 'ok'] } },
      when: { ops: { phase: 'after', kind: 'read' }, last: { got: 10 } },
    },
    {
      kind: 'result',
      picture: { until: 19000, view: sequence(['n1', 'n3', 'n4'], ['prepare', 'yes', 'ok']) },
    },
    {
      kind: 'term',
      id: 'lag',
      picture: { until: 28000, view: sequence(['n1', 'n3'], ['prepare', 'yes', 'ok']) },
    },
  ],
  choices: [
    { all: [balance('n3', 10), balance('n4', 10)] },
    { all: [balance('n3', 90), balance('n4', 10)] },
    { all: [balance('n3', 90), noAnswer('n4')] },
    { all: [noAnswer('n3'), noAnswer('n4')] },
  ],
  expected: 2,
  also: { verdict: 'linearizable', is: 'violated' },
  apply: {
    expected: 2,
    about: { run: 'lagging', at: 6000 },
    preview: [],
    view: password,
    answer: {
      id: 'old-password',
      run: 'lagging',
      from: 6000,
      until: 9000,
      view: sequence(['n1', 'n3'], ['prepare', 'yes', 'ok']),
      when: { ops: { kind: 'read' }, are: { got: 'old', stale: true } },
    },
  },
};
