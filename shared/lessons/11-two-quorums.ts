import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const succeeds = (value: string): Fact => ({ ops: { kind: 'write', value }, are: { class: 'ok' } });
const [blue, green] = [succeeds('blue'), succeeds('green')];
const sideAFails: Fact = { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0 };

export const twoQuorums: LessonFacts = {
  id: '11-two-quorums',
  minutes: 8,
  claims: ['QF', 'D17', 'A1'],
  script: {
    seed: 1,
    system: 'dynamo',
    nodes: 6,
    groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5', 'n6'] },
    until: 20000,
    steps: [
      { at: 3000, do: 'write', node: 'n3', key: 'colour', value: 'red' },
      { at: 7000, do: 'cut', between: ['A', 'B'] },
      { at: 10000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 14000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      { at: 17000, do: 'read', node: 'n1', key: 'colour' },
      { at: 17000, do: 'read', node: 'n5', key: 'colour' },
      { at: 17000, do: 'read', node: 'n6', key: 'colour' },
    ],
  },
  runs: { strict: { knobs: { sloppy: false } } },
  view: { kind: 'quorum', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'red', until: 5000 },
    { kind: 'scene', id: 'stand-ins', until: 7000, view: { kind: 'copies', keys: ['colour'] } },
    { kind: 'question', preview: [7000, 10000, 14000] },
    { kind: 'scene', id: 'partition', until: 10000 },
    { kind: 'scene', id: 'blue', until: 14000, when: blue },
    { kind: 'scene', id: 'green', until: 17000, when: green },
    {
      kind: 'scene',
      id: 'reads',
      until: 20000,
      when: {
        all: [
          { ops: { kind: 'read', at: 'A' }, are: { got: 'blue', stale: true } },
          { ops: { kind: 'read', at: 'B' }, are: { got: 'green' } },
        ],
      },
    },
    { kind: 'result' },
    {
      kind: 'scene',
      id: 'strict',
      run: 'strict',
      from: 7000,
      until: 17000,
      when: { all: [sideAFails, green] },
    },
    {
      kind: 'compare',
      id: 'quorums',
      runs: ['main', 'strict'],
      view: { kind: 'copies', keys: ['colour'], nodes: ['n1', 'n2', 'n4'] },
      checks: [
        { id: 'available', when: { all: [blue, green] } },
        { id: 'current', when: { ops: { kind: 'read', class: 'ok' }, are: { got: 'green' } } },
      ],
      when: { all: [blue, { mishap: 'stale read' }, { not: { mishap: 'stale read', run: 'strict' } }] },
    },
  ],
  choices: [
    { all: [blue, green] },
    { all: [{ not: blue }, { not: green }] },
    { all: [{ not: blue }, green] },
    { all: [blue, { not: green }] },
  ],
  expected: 0,
  also: {
    all: [
      { mishap: 'stale read' },
      { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0, run: 'strict' },
    ],
  },
  apply: { expected: 1 },
};
