import type { View } from '../scene/view.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

type Steps = LessonFacts['script']['steps'];

const pay = (at: number): Steps[number] => ({ at, do: 'increment', node: 'n2', key: 'paid', value: 20 });
const loseReplies: Steps[number] = { at: 4000, do: 'cut', from: 'n1', to: 'n2' };
const loseRequests = (at: number): Steps[number] => ({ at, do: 'cut', from: 'n2', to: 'n1' });
const checkTotal: Steps = [
  { at: 19000, do: 'read', node: 'n1', key: 'paid' },
  { at: 19000, do: 'read', node: 'n3', key: 'paid' },
];

/** The first attempt is lost, then the second one's reply, and the third gets through. */
const retried = (attempt: (at: number) => Steps[number]): Steps => [
  loseRequests(4000),
  attempt(5000),
  { at: 11000, do: 'heal' },
  { ...loseReplies, at: 11000 },
  attempt(12000),
  { at: 18000, do: 'heal' },
  attempt(19000),
];

const account: View = { kind: 'replies', keys: ['paid'] };
const bankAndCustomer: View = { ...account, nodes: ['n1', 'n2'] };
const payments: View = { ...bankAndCustomer, keys: ['payments'] };
const heating: View = { kind: 'replies', keys: ['degrees'] };

const timeouts = (count: number): Fact => ({ ops: { at: 'n2', class: 'info' }, count });
const total = (got: number, run = 'main'): Fact => ({ ops: { kind: 'read', at: 'n1' }, last: { got }, run });
const always = (got: number): Fact => ({
  all: [total(got), total(got, 'one-arrives'), total(got, 'none-arrive')],
});
const atLeastOnce: Fact = {
  all: ['main', 'one-arrives', 'none-arrive'].map((run) => ({ any: [total(40, run), total(60, run)] })),
};
const paidOnce: Fact = { held: 'payments', is: ['#1: 20', '#2: 20'] };
const paidTwice: Fact = { held: 'paid', is: 60 };
const unpaid: Fact = { held: 'paid', is: 20 };
const undecidable: Fact = { all: [total(20, 'none-arrive'), total(40, 'one-arrives'), total(60)] };

export const pressPayAgain: LessonFacts = {
  id: '13-press-pay-again',
  claims: ['C3', 'C5', 'D16'],
  script: {
    seed: 1,
    system: 'single-copy',
    nodes: 3,
    until: 20000,
    steps: [pay(2000), loseReplies, pay(5000), pay(12000), ...checkTotal],
  },
  runs: {
    'none-arrive': { steps: [pay(2000), loseRequests(4000), pay(5000), pay(12000), ...checkTotal] },
    'one-arrives': {
      steps: [pay(2000), loseReplies, pay(5000), loseRequests(11000), pay(12000), ...checkTotal],
    },
    quorum: {
      system: 'cassandra',
      knobs: { consistency: 'QUORUM' },
      nodes: ['r1', 'r2', 'r3'],
      groups: { A: ['r1'], B: ['r2', 'r3'] },
      until: 40000,
      steps: [
        { at: 4000, do: 'write', node: 'r2', key: 'colour', value: 'red' },
        { at: 6000, do: 'cut', between: ['A', 'B'] },
        { at: 7000, do: 'write', node: 'r1', key: 'colour', value: 'blue' },
        { at: 12000, do: 'heal' },
        { at: 38000, do: 'read', node: 'r2', key: 'colour' },
      ],
    },
    'give-up': { steps: [pay(2000), loseRequests(4000), pay(5000), { at: 11000, do: 'heal' }] },
    persist: { steps: [pay(2000), ...retried(pay)] },
    // A set of payment IDs: adding the same one twice changes nothing.
    ids: {
      steps: [
        { at: 2000, do: 'add', node: 'n2', key: 'payments', value: '#1: 20' },
        ...retried((at) => ({ at, do: 'add', node: 'n2', key: 'payments', value: '#2: 20' })),
      ],
    },
    thermostat: {
      nodes: ['heater', 'phone'],
      until: 16000,
      steps: [
        { at: 1000, do: 'write', node: 'heater', key: 'degrees', value: 19 },
        { at: 2000, do: 'cut', from: 'heater', to: 'phone' },
        { at: 3000, do: 'write', node: 'phone', key: 'degrees', value: 21 },
        { at: 9000, do: 'write', node: 'phone', key: 'degrees', value: 21 },
      ],
    },
  },
  view: { ...account, places: { n1: [76, 40], n2: [26, 40], n3: [76, 90] } },
  slides: [
    { kind: 'scene', id: 'first', until: 4000, view: bankAndCustomer, when: { held: 'paid', is: 20 } },
    { kind: 'question', preview: [5000, 12000], view: bankAndCustomer },
    {
      kind: 'scene',
      id: 'pay',
      until: 12000,
      view: bankAndCustomer,
      when: { all: [timeouts(1), { held: 'paid', is: 40 }] },
    },
    {
      kind: 'scene',
      id: 'retry',
      until: 19000,
      view: bankAndCustomer,
      when: { all: [timeouts(2), { held: 'paid', is: 60 }] },
    },
    {
      kind: 'scene',
      id: 'total',
      until: 20000,
      view: { kind: 'copies', keys: ['paid'] },
      when: { ops: { kind: 'read' }, are: { got: 60 } },
    },
    {
      kind: 'scene',
      id: 'lost-requests',
      run: 'none-arrive',
      from: 4000,
      until: 19000,
      view: bankAndCustomer,
      when: { all: [timeouts(2), { held: 'paid', is: 20 }] },
    },
    {
      kind: 'scene',
      id: 'one-of-each',
      run: 'one-arrives',
      from: 4000,
      until: 19000,
      view: { ...bankAndCustomer, kind: 'copies' },
      when: { all: [timeouts(2), { held: 'paid', is: 40 }] },
    },
    { kind: 'result', votesOnly: true },
    {
      kind: 'fork',
      id: 'policy',
      branches: ['ids', 'give-up', 'persist'],
      about: { run: 'give-up', at: 4000 },
      preview: [5000],
      view: bankAndCustomer,
    },
    {
      kind: 'scene',
      id: 'id-retry',
      branch: 'ids',
      run: 'ids',
      from: 12000,
      until: 18000,
      view: payments,
      when: { all: [timeouts(2), paidOnce] },
    },
    { kind: 'scene', id: 'ids', branch: 'ids', run: 'ids', until: 20000, view: payments, when: paidOnce },
    {
      kind: 'scene',
      id: 'give-up',
      branch: 'give-up',
      run: 'give-up',
      from: 4000,
      until: 11000,
      view: bankAndCustomer,
      when: { all: [timeouts(1), unpaid] },
    },
    {
      kind: 'scene',
      id: 'plain-retry',
      branch: 'persist',
      run: 'persist',
      from: 12000,
      until: 18000,
      view: bankAndCustomer,
      when: { all: [timeouts(2), { held: 'paid', is: 40 }] },
    },
    {
      kind: 'scene',
      id: 'persist',
      branch: 'persist',
      run: 'persist',
      until: 20000,
      view: bankAndCustomer,
      when: paidTwice,
    },
    {
      kind: 'compare',
      id: 'policies',
      runs: ['give-up', 'persist', 'ids'],
      tableOnly: true,
      checks: [
        { id: 'at-least-once', when: { not: unpaid } },
        { id: 'at-most-once', when: { not: paidTwice } },
      ],
      when: {
        all: [
          { ...unpaid, run: 'give-up' },
          { ...paidTwice, run: 'persist' },
          { ...paidOnce, run: 'ids' },
        ],
      },
    },
    { kind: 'term', id: 'idempotent' },
    {
      kind: 'recap',
      id: 'quorum',
      run: 'quorum',
      from: 6000,
      view: { kind: 'timeline', keys: ['colour'], nodes: ['r1', 'r2'], from: 6000 },
      when: {
        all: [
          { ops: { value: 'blue' }, are: { class: 'info' } },
          { ops: { kind: 'read' }, are: { got: 'blue' } },
        ],
      },
    },
  ],
  choices: [always(20), undecidable, always(40), atLeastOnce],
  expected: 1,
  also: {
    all: [
      timeouts(2),
      { ops: { class: 'info' }, count: 2, run: 'none-arrive' },
      { ops: { class: 'info' }, count: 2, run: 'one-arrives' },
    ],
  },
  apply: {
    expected: 2,
    about: { run: 'thermostat', at: 3000 },
    preview: [],
    view: heating,
    recap: {
      id: 'set-twice',
      run: 'thermostat',
      from: 3000,
      view: heating,
      when: {
        all: [
          { ops: { class: 'info' }, count: 2 },
          { held: 'degrees', is: 21 },
        ],
      },
    },
  },
  summary: { run: 'ids', from: 19000, view: payments },
};
