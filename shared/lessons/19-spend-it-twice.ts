import type { View } from '#shared/scene/view.ts';
import type { ScriptStep } from '#shared/simulate/script.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

const payments = (count: number): RunPredicate => ({
  ops: { phase: 'during', kind: 'transfer', class: 'ok' },
  count,
});
const moneyCreated: RunPredicate = { mishap: 'money made or lost' };
const paid = (at: string): RunPredicate => ({ ops: { at, kind: 'transfer' }, are: { class: 'ok' } });
const accounts: View = { kind: 'copies', keys: ['alice', 'bob', 'carol'] };
/** One node of each side, from this time on. */
const branches = (from: number): View => ({
  ...accounts,
  nodes: ['n1', 'n2'],
  messages: { hide: ['ok'], from },
});
const balances: View = { ...accounts, nodes: ['n1', 'n2'], messages: { hide: ['all'] } };
const balance: View = { kind: 'copies', keys: ['alice'], messages: { hide: ['ok'] } };
const payBob: ScriptStep = { at: 9000, do: 'transfer', node: 'n1', key: 'alice', to: 'bob', value: 100 };
const payCarol: ScriptStep = { at: 12300, do: 'transfer', node: 'n2', key: 'alice', to: 'carol', value: 100 };

export const spendItTwice: LessonDefinition = {
  claims: ['D10', 'D18', 'C7', 'C8', 'R3', 'A9', 'DS1'],
  script: {
    seed: 1,
    system: 'last-write-wins',
    workload: 'bank',
    nodes: 3,
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    until: 38000,
    steps: [
      { at: 5000, do: 'cut', between: ['A', 'B'] },
      payBob,
      payCarol,
      { at: 21000, do: 'heal' },
      { at: 36000, do: 'read', node: 'n1', key: 'bob' },
      { at: 36000, do: 'read', node: 'n2', key: 'carol' },
      { at: 36000, do: 'read', node: 'n3', key: 'alice' },
    ],
  },
  runs: {
    connected: { until: 14000, steps: [payBob, payCarol] },
    etcd: { system: 'etcd' },
    payments: {
      system: 'outbox',
      workload: 'key-value',
      nodes: 2,
      groups: { A: ['n1'], B: ['n2'] },
      until: 20000,
      steps: [
        { at: 1000, do: 'increment', node: 'n1', key: 'alice', value: 100 },
        { at: 3000, do: 'cut', between: ['A', 'B'] },
        { at: 4000, do: 'increment', node: 'n1', key: 'alice', value: -100 },
        { at: 5000, do: 'increment', node: 'n2', key: 'alice', value: -100 },
        { at: 7000, do: 'heal' },
      ],
    },
  },
  view: { ...accounts, places: { n1: [24, 32], n2: [78, 32], n3: [28, 74] } },
  slides: [
    { kind: 'scene', id: 'accounts', until: 5000 },
    {
      kind: 'scene',
      id: 'payment',
      run: 'connected',
      from: 9000,
      until: 12000,
      view: branches(9000),
      when: { all: [paid('A'), { held: 'alice', is: 0 }] },
    },
    {
      kind: 'scene',
      id: 'declined',
      run: 'connected',
      until: 14000,
      view: branches(12000),
      when: { ops: { at: 'B', kind: 'transfer' }, are: { class: 'fail' } },
    },
    { kind: 'question', preview: [5000, 9000, 12300], view: branches(5000) },
    { kind: 'scene', id: 'first', until: 9500, view: balances, when: paid('A') },
    { kind: 'scene', id: 'second', until: 12800, view: balances, when: paid('B') },
    {
      kind: 'scene',
      id: 'heal',
      until: 38000,
      view: { ...branches(21000), requests: 0 },
      when: {
        all: [
          { held: 'alice', is: 0 },
          { held: 'bob', is: 200 },
          { held: 'carol', is: 200 },
        ],
      },
    },
    {
      kind: 'result',
      picture: {
        from: 36000,
        view: { ...balances, requests: 0 },
      },
    },
    {
      kind: 'term',
      id: 'double-spending',
      picture: { until: 12800, view: sequence(['n1', 'n2'], ['all'], { keys: ['alice'] }) },
    },
    {
      kind: 'scene',
      id: 'majority',
      run: 'etcd',
      from: 9000,
      until: 21000,
      view: {
        kind: 'quorum',
        keys: ['alice'],
        messages: { hide: ['all'] },
        places: { n1: [70, 50], n2: [25, 25], n3: [25, 75] },
      },
      when: { all: [paid('B'), { ops: { at: 'A', kind: 'transfer', class: 'ok' }, count: 0 }] },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'etcd'],
      tableOnly: true,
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
  apply: {
    expected: 0,
    about: { run: 'payments', at: 4000 },
    preview: [],
    view: balance,
    answer: {
      id: 'overdraft',
      run: 'payments',
      from: 4000,
      view: sequence(['n1', 'n2'], ['ok']),
      when: { held: 'alice', is: -100 },
    },
  },
};
