import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const sideBFails: Fact = { ops: { kind: 'read', at: 'B' }, are: { class: 'fail' } };

export const oneCopy: LessonFacts = {
  id: '04-one-copy',
  minutes: 6,
  claims: ['D1', 'M1', 'M2', 'M7', 'RF1', 'RF6'],
  script: {
    seed: 1,
    system: 'single-copy',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 18000,
    steps: [
      { at: 2000, do: 'write', node: 'n4', key: 'colour', value: 'red' },
      { at: 4000, do: 'cut', between: ['A', 'B'] },
      { at: 6000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 9000, do: 'read', node: 'n1', key: 'colour' },
      { at: 9000, do: 'read', node: 'n2', key: 'colour' },
      { at: 12000, do: 'read', node: 'n3', key: 'colour' },
      { at: 12000, do: 'read', node: 'n4', key: 'colour' },
      { at: 12000, do: 'read', node: 'n5', key: 'colour' },
    ],
  },
  runs: { replicated: { system: 'last-write-wins' } },
  view: { kind: 'copies', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'cluster', until: 2000, focus: ['n1'] },
    { kind: 'scene', id: 'red', until: 4000, when: { held: 'colour', is: 'red' } },
    { kind: 'question', preview: [4000, 6000] },
    { kind: 'scene', id: 'partition', until: 9000, when: { held: 'colour', is: 'blue' } },
    {
      kind: 'scene',
      id: 'near',
      until: 12000,
      when: { ops: { kind: 'read', at: 'A' }, are: { got: 'blue' } },
    },
    { kind: 'scene', id: 'far', until: 18000, when: sideBFails },
    { kind: 'result' },
    {
      kind: 'scene',
      id: 'replicated',
      run: 'replicated',
      from: 9000,
      until: 18000,
      when: { ops: { kind: 'read', at: 'B' }, are: { got: 'red', stale: true } },
    },
    {
      kind: 'compare',
      id: 'trade-off',
      runs: ['main', 'replicated'],
      checks: [
        { id: 'consistent', when: { verdict: 'linearizable' } },
        { id: 'available', when: { ops: { phase: 'during' }, are: { class: 'ok' } } },
      ],
      when: { all: [sideBFails, { verdict: 'linearizable', is: 'violated', run: 'replicated' }] },
    },
  ],
  number: { min: 0, max: 5, of: { ops: { kind: 'read', class: 'ok' } } },
  expected: 2,
  also: { all: [sideBFails, { verdict: 'linearizable' }] },
  apply: { expected: 0 },
};
