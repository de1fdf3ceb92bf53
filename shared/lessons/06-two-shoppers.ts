import type { LessonFacts } from '../teaching/lesson.ts';

export const twoShoppers: LessonFacts = {
  id: '06-two-shoppers',
  minutes: 7,
  claims: ['Q3', 'A8', 'DP4', 'R8', 'DS4'],
  script: {
    seed: 1,
    system: 'last-write-wins',
    workload: 'cart',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 26000,
    steps: [
      { at: 3000, do: 'add', node: 'n1', key: 'cart', value: 'apples' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 10000, do: 'add', node: 'n1', key: 'cart', value: 'bread' },
      { at: 13000, do: 'add', node: 'n4', key: 'cart', value: 'cheese' },
      { at: 18000, do: 'heal' },
      { at: 23000, do: 'read', node: 'n1', key: 'cart' },
      { at: 23500, do: 'read', node: 'n4', key: 'cart' },
    ],
  },
  choices: [
    { ops: { phase: 'after', kind: 'read' }, are: { got: ['apples', 'cheese'] } },
    { ops: { phase: 'after', kind: 'read' }, are: { got: ['apples', 'bread', 'cheese'] } },
    { ops: { phase: 'after', kind: 'read' }, are: { got: ['cheese'] } },
    { ops: { phase: 'after', kind: 'read' }, are: { got: ['apples'] } },
  ],
  expected: 0,
  also: { ops: { kind: 'add', value: 'bread', class: 'ok', lost: true }, count: 1 },
};
