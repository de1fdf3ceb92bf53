import type { View } from '#shared/scene/view.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

import type { RunPredicate } from '#shared/teaching/grading/fact.ts';

type Steps = LessonDefinition['script']['steps'];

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
/** What the customer sees, which is the same whichever message is lost. */
const customerOnly = sequence(['n2'], [], { from: 1000 });
const heating: View = { kind: 'replies', keys: ['degrees'] };

const timeouts = (count: number): RunPredicate => ({ ops: { at: 'n2', class: 'info' }, count });
const total = (got: number, run = 'main'): RunPredicate => ({
  ops: { kind: 'read', at: 'n1' },
  last: { got },
  run,
});
const always = (got: number): RunPredicate => ({
  all: [total(got), total(got, 'one-arrives'), total(got, 'none-arrive')],
});
const atLeastOnce: RunPredicate = {
  all: ['main', 'one-arrives', 'none-arrive'].map((run) => ({ any: [total(40, run), total(60, run)] })),
};
const paidOnce: RunPredicate = { held: 'payments', is: ['#1: 20', '#2: 20'] };
const paidTwice: RunPredicate = { held: 'paid', is: 60 };
const unpaid: RunPredicate = { held: 'paid', is: 20 };
const undecidable: RunPredicate = { all: [total(20, 'none-arrive'), total(40, 'one-arrives'), total(60)] };
const exchange = sequence(['n2', 'n1']);

export const pressPayAgain: LessonDefinition = {
  claims: ['C5', 'D16'],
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
  view: account,
  slides: [
    { kind: 'scene', id: 'first', until: 4000, view: exchange, when: { held: 'paid', is: 20 } },
    { kind: 'question', about: { run: 'none-arrive', at: 18000 }, preview: [], view: customerOnly },
    {
      kind: 'scene',
      id: 'pay',
      until: 12000,
      view: exchange,
      when: { all: [timeouts(1), { held: 'paid', is: 40 }] },
    },
    {
      kind: 'scene',
      id: 'retry',
      until: 20000,
      view: sequence(['n2', 'n1'], [], { from: 4000 }),
      when: { all: [timeouts(2), { held: 'paid', is: 60 }] },
    },
    {
      kind: 'scene',
      id: 'lost-requests',
      run: 'none-arrive',
      from: 4000,
      until: 19000,
      view: exchange,
      when: { all: [timeouts(2), { held: 'paid', is: 20 }] },
    },
    {
      kind: 'scene',
      id: 'one-of-each',
      run: 'one-arrives',
      from: 4000,
      until: 19000,
      view: exchange,
      when: { all: [timeouts(2), { held: 'paid', is: 40 }] },
    },
    { kind: 'result', picture: { from: 4000, until: 19000, view: exchange } },
    {
      kind: 'fork',
      id: 'policy',
      branches: ['ids', 'give-up', 'persist'],
      about: { run: 'give-up', at: 10500 },
      preview: [],
      view: customerOnly,
    },
    {
      kind: 'scene',
      id: 'ids',
      branch: 'ids',
      run: 'ids',
      from: 12000,
      until: 20000,
      view: exchange,
      when: paidOnce,
    },
    {
      kind: 'scene',
      id: 'give-up',
      branch: 'give-up',
      run: 'give-up',
      from: 4000,
      until: 11000,
      view: exchange,
      when: { all: [timeouts(1), unpaid] },
    },
    {
      kind: 'scene',
      id: 'persist',
      branch: 'persist',
      run: 'persist',
      from: 12000,
      until: 20000,
      view: exchange,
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
    { kind: 'term', id: 'idempotent', picture: { run: 'ids', from: 12000, view: exchange } },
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
    answer: {
      id: 'set-twice',
      run: 'thermostat',
      from: 3000,
      view: sequence(['phone', 'heater']),
      when: {
        all: [
          { ops: { class: 'info' }, count: 2 },
          { held: 'degrees', is: 21 },
        ],
      },
    },
  },
  summary: { run: 'ids', from: 12000, view: exchange },
};
