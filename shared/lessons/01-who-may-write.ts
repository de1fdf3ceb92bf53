import type { View } from '#shared/scene/view.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';

const succeeds = (value: string): RunPredicate => ({ ops: { kind: 'write', value }, are: { class: 'ok' } });
const [blue, orange] = [succeeds('blue'), succeeds('orange')];
const readInA = (became: { got: string } | { class: 'fail' }): RunPredicate => ({
  ops: { phase: 'during', kind: 'read', at: 'A' },
  are: became,
});
const copies: View = { kind: 'copies', keys: ['colour'] };
const quorum: View = { kind: 'quorum', keys: ['colour'] };
const without = (view: View, ...hide: string[]): View => ({ ...view, messages: { hide } });

export const whoMayWrite: LessonDefinition = {
  claims: ['D4', 'D6', 'D7', 'D8', 'D12', 'T1', 'C2', 'R1', 'R2'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 44000,
    steps: [
      { at: 4000, do: 'lead', node: 'n1' },
      { at: 6000, do: 'write', node: 'n3', key: 'colour', value: 'grey' },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      // Before n1 notices the partition, so that it still tries to collect a quorum.
      { at: 8200, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 20000, do: 'write', node: 'n4', key: 'colour', value: 'orange' },
      { at: 22000, do: 'read', node: 'n2', key: 'colour' },
      { at: 22100, do: 'read', node: 'n5', key: 'colour' },
      { at: 33000, do: 'heal' },
      { at: 42000, do: 'read', node: 'n2', key: 'colour' },
    ],
  },
  runs: {
    seven: {
      nodes: 7,
      groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5'], C: ['n6', 'n7'] },
      until: 20000,
      steps: [
        { at: 4000, do: 'lead', node: 'n1' },
        { at: 6000, do: 'write', node: 'n1', key: 'colour', value: 'grey' },
        { at: 8000, do: 'cut', between: ['A', 'B'] },
        { at: 8000, do: 'cut', between: ['A', 'C'] },
        { at: 8000, do: 'cut', between: ['B', 'C'] },
        { at: 8200, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      ],
    },
  },
  view: quorum,
  slides: [
    {
      kind: 'scene',
      id: 'cluster',
      until: 6000,
      from: 5800,
      focus: ['n1'],
      view: { ...copies, messages: { show: ['heartbeat'] } },
    },
    { kind: 'scene', id: 'grey', until: 8000, view: without(quorum, 'ok'), when: succeeds('grey') },
    { kind: 'question', preview: [8000, 8200, 20000, 22000], view: copies },
    { kind: 'scene', id: 'blue', until: 8700, when: { not: blue } },
    {
      kind: 'scene',
      id: 'election',
      until: 20000,
      focus: [],
      view: { ...without(copies, 'leader', 'heartbeat'), requests: 0 },
      when: { ops: { value: 'blue' }, are: { class: 'info', took: { max: 11000 } } },
    },
    { kind: 'scene', id: 'orange', until: 22000, when: orange },
    {
      kind: 'scene',
      id: 'reads',
      until: 33000,
      focus: ['n2'],
      view: without(quorum, 'all'),
      when: {
        all: [{ ops: { kind: 'read', at: 'B' }, are: { got: 'orange' } }, readInA({ class: 'fail' })],
      },
    },
    {
      kind: 'scene',
      id: 'heal',
      until: 44000,
      view: without(copies, 'leader?', 'latest?', 'ok', 'heartbeat', 'vote?', 'leader', 'no'),
      when: {
        all: [
          { held: 'colour', is: 'orange' },
          { ops: { kind: 'read', at: 'A' }, last: { got: 'orange' } },
        ],
      },
    },
    {
      kind: 'result',
      picture: { from: 20000, until: 33000, view: { ...without(quorum, 'all'), requests: 1 } },
    },
  ],
  choices: [
    readInA({ got: 'grey' }),
    readInA({ class: 'fail' }),
    readInA({ got: 'blue' }),
    readInA({ got: 'orange' }),
  ],
  expected: 1,
  also: { all: [{ verdict: 'linearizable' }, { divergence: { min: 5000 } }] },
  apply: {
    expected: 2,
    about: { run: 'seven', at: 8000 },
    preview: [8000],
    view: copies,
    answer: {
      id: 'no-majority',
      run: 'seven',
      from: 8200,
      until: 8700,
      view: without(quorum, 'ok'),
      when: { not: blue },
    },
  },
};
