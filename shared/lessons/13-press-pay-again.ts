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

const bankAndCustomer = ['n1', 'n2'];

const timeouts = (count: number): Fact => ({ ops: { at: 'n2', class: 'info' }, count });
const total = (got: number, run = 'main'): Fact => ({ ops: { kind: 'read', at: 'n1' }, last: { got }, run });
const always = (got: number): Fact => ({
  all: [total(got), total(got, 'one-arrives'), total(got, 'none-arrive')],
});
const undecidable: Fact = { all: [total(20, 'none-arrive'), total(40, 'one-arrives'), total(60)] };

export const pressPayAgain: LessonFacts = {
  id: '13-press-pay-again',
  minutes: 8,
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
    // A set of payment IDs: adding the same one twice changes nothing.
    ids: {
      steps: [
        { at: 2000, do: 'add', node: 'n2', key: 'payments', value: '#1: 20' },
        loseReplies,
        { at: 5000, do: 'add', node: 'n2', key: 'payments', value: '#2: 20' },
        { at: 12000, do: 'add', node: 'n2', key: 'payments', value: '#2: 20' },
      ],
    },
  },
  view: { kind: 'replies', keys: ['paid'] },
  slides: [
    { kind: 'scene', id: 'first', until: 3000, when: { held: 'paid', is: 20 } },
    { kind: 'scene', id: 'network', until: 4000 },
    { kind: 'question', preview: [5000, 12000] },
    { kind: 'scene', id: 'pay', until: 12000, when: { all: [timeouts(1), { held: 'paid', is: 40 }] } },
    { kind: 'scene', id: 'retry', until: 19000, when: { all: [timeouts(2), { held: 'paid', is: 60 }] } },
    { kind: 'scene', id: 'total', until: 20000, when: { ops: { kind: 'read' }, are: { got: 60 } } },
    {
      kind: 'scene',
      id: 'lost-requests',
      run: 'none-arrive',
      from: 4000,
      until: 19000,
      view: { kind: 'replies', keys: ['paid'], nodes: bankAndCustomer },
      when: { all: [timeouts(2), { held: 'paid', is: 20 }] },
    },
    {
      kind: 'compare',
      id: 'cases',
      runs: ['none-arrive', 'one-arrives', 'main'],
      view: { kind: 'copies', keys: ['paid'], nodes: bankAndCustomer },
      checks: [{ id: 'replies', when: { not: timeouts(2) } }],
      when: undecidable,
    },
    { kind: 'result' },
    {
      kind: 'scene',
      id: 'ids',
      run: 'ids',
      from: 4000,
      until: 20000,
      view: { kind: 'replies', keys: ['payments'], nodes: bankAndCustomer },
      when: { all: [timeouts(2), { held: 'payments', is: ['#1: 20', '#2: 20'] }] },
    },
    {
      kind: 'scene',
      id: 'quorum',
      run: 'quorum',
      from: 6000,
      until: 12000,
      view: { kind: 'quorum', keys: ['colour'] },
      when: {
        all: [
          { ops: { value: 'blue' }, are: { class: 'info' } },
          { held: 'colour', distinct: 2 },
        ],
      },
    },
    {
      kind: 'scene',
      id: 'spread',
      run: 'quorum',
      until: 40000,
      view: { kind: 'copies', keys: ['colour'] },
      when: { ops: { kind: 'read' }, are: { got: 'blue' } },
    },
  ],
  choices: [always(20), undecidable, always(40), always(60)],
  expected: 1,
  also: {
    all: [
      timeouts(2),
      { ops: { class: 'info' }, count: 2, run: 'none-arrive' },
      { ops: { class: 'info' }, count: 2, run: 'one-arrives' },
    ],
  },
  apply: { expected: 2 },
};
