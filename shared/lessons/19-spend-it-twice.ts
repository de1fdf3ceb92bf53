import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const payments = (count: number): Fact => ({
  ops: { phase: 'during', kind: 'transfer', class: 'ok' },
  count,
});
const moneyCreated: Fact = { mishap: 'money made or lost' };
const paid = (at: string): Fact => ({ ops: { at, kind: 'transfer' }, are: { class: 'ok' } });

export const spendItTwice: LessonFacts = {
  id: '19-spend-it-twice',
  minutes: 9,
  claims: ['D10', 'D18', 'C7', 'C8', 'R3', 'A9', 'DS1'],
  script: {
    seed: 1,
    system: 'last-write-wins',
    workload: 'bank',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 38000,
    steps: [
      { at: 5000, do: 'cut', between: ['A', 'B'] },
      { at: 9000, do: 'transfer', node: 'n1', key: 'alice', to: 'bob', value: 100 },
      { at: 12000, do: 'transfer', node: 'n4', key: 'alice', to: 'carol', value: 100 },
      { at: 21000, do: 'heal' },
      { at: 36000, do: 'read', node: 'n2', key: 'bob' },
      { at: 36000, do: 'read', node: 'n3', key: 'alice' },
      { at: 36000, do: 'read', node: 'n5', key: 'carol' },
    ],
  },
  runs: { etcd: { system: 'etcd' } },
  view: { kind: 'copies', keys: ['alice', 'bob', 'carol'] },
  slides: [
    { kind: 'scene', id: 'accounts', until: 4000 },
    { kind: 'scene', id: 'rules', until: 5000 },
    { kind: 'question', preview: [5000, 9000, 12000] },
    { kind: 'scene', id: 'partition', until: 9000 },
    { kind: 'scene', id: 'first', until: 12000, when: paid('A') },
    { kind: 'scene', id: 'second', until: 21000, when: paid('B') },
    { kind: 'scene', id: 'heal', until: 38000, when: { all: [moneyCreated, { held: 'alice', is: 0 }] } },
    { kind: 'result' },
    {
      kind: 'scene',
      id: 'majority',
      run: 'etcd',
      until: 21000,
      when: { all: [paid('B'), { ops: { at: 'A', kind: 'transfer', class: 'ok' }, count: 0 }] },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'etcd'],
      checks: [
        { id: 'available', when: payments(2) },
        { id: 'correct', when: { not: moneyCreated } },
      ],
      when: { all: [moneyCreated, { not: { mishap: 'money made or lost', run: 'etcd' } }] },
    },
  ],
  choices: [
    { all: [payments(1), { not: moneyCreated }] },
    { all: [payments(2), { not: moneyCreated }] },
    payments(0),
    { all: [payments(2), moneyCreated] },
  ],
  expected: 3,
  also: { all: [{ mishap: 'double spend' }, { held: 'bob', is: 200 }, { held: 'carol', is: 200 }] },
  apply: { expected: 0 },
};
