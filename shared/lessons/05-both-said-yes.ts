import type { LessonFacts } from '../teaching/lesson.ts';

export const bothSaidYes: LessonFacts = {
  id: '05-both-said-yes',
  minutes: 7,
  claims: ['A1', 'A2', 'A3', 'T2', 'D9'],
  script: {
    seed: 1,
    system: 'last-write-wins',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 28000,
    steps: [
      { at: 3000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 10000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      { at: 14000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 16000, do: 'read', node: 'n5', key: 'colour' },
      { at: 16500, do: 'read', node: 'n2', key: 'colour' },
      { at: 20000, do: 'heal' },
      { at: 25000, do: 'read', node: 'n4', key: 'colour' },
      { at: 25500, do: 'read', node: 'n2', key: 'colour' },
    ],
  },
  choices: [
    { held: 'colour', is: 'green' },
    { held: 'colour', is: 'red' },
    { held: 'colour', distinct: 2 },
    { held: 'colour', is: 'blue' },
  ],
  expected: 3,
  also: { all: [{ ops: { phase: 'during' }, are: { class: 'ok' } }, { split: true }] },
};
