import type { View } from '#shared/scene/view.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';

type Steps = LessonDefinition['script']['steps'];
type Slides = NonNullable<LessonDefinition['slides']>;

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];

/* In these tables each column is the queue at one node. */

const CUSTOMERS = [
  ['Ada', 'Ben', 'Cleo', 'Dev', 'Eva'],
  ['Finn', 'Gia', 'Hugo', 'Ines', 'Jon'],
  ['Kai', 'Lena', 'Max', 'Nia', 'Omar'],
  ['Pia', 'Raj', 'Sara', 'Tom', 'Uma'],
];
const PRACTICE_CUSTOMERS = [['Vik', 'Wen', 'Xia', 'Yann', 'Zara']];
const PRACTICE_SEATS = [['1A', '1B', '1C', '1D', '1E']];

/** Row 1 was sold in the practice. 2A, 2F and 3C are wanted on both sides of the partition. */
const CONCERT_SEATS = [
  ['2A', '2B', '2A', '2C', '2D'],
  ['1C', '2F', '1E', '2E', '1B'],
  ['3A', '1D', '3B', '1A', '2F'],
  ['3C', '3D', '3E', '3C', '3F'],
];
/** 4B, 4E, 5C, 6A and 6D are wanted on both sides. */
const GALA_SEATS = [
  ['4B', '4A', '4C', '4D', '4B'],
  ['5A', '4E', '5B', '4E', '5D'],
  ['5E', '6A', '5C', '6B', '5C'],
  ['6D', '6C', '6E', '6A', '6D'],
];
/** Every node competes with two others for a seat. */
const CINEMA_SEATS = [
  ['7C', '7A', '7B', '7C', '7D'],
  ['7E', '8B', '8A', '8C', '8B'],
  ['8E', '9A', '8E', '9A', '8D'],
  ['9B', '9C', '9D', '9E', '9D'],
];

/** Leaves time for a customer to be asked to wait twice. */
const SELLING_MS = 8000;
/** After the concert there is time for five attempts at a merge. */
const [CONCERT, GALA, CINEMA, END] = [2000, 18_000, 28_000, 37_000];

function queues(start: number, seats: string[][], merge: string, customers = CUSTOMERS): Steps {
  return seats.flatMap((row, place) =>
    row.map((key, i) => ({
      at: start + 500,
      do: 'reserve' as const,
      node: NODES[i] ?? '',
      key,
      value: customers[place]?.[i] ?? '',
      options: { merge },
    })),
  );
}

/** The requests for one seat, and their answers. */
const follow = (seat: string, ...hidden: string[]): View => ({
  kind: 'seats',
  keys: [seat],
  messages: { hide: ['ok', 'sold', 'release', ...hidden] },
});

/** `penalty`: what a double sale costs. */
function round(number: number, from: number, until: number, penalty: number, view: View): Slides {
  return [
    { kind: 'scene', id: `round-${number}`, until, hidden: true },
    {
      kind: 'debrief',
      id: `debrief-${number}`,
      from,
      damage: ['double booking'],
      stakes: { ok: 2, damage: -penalty },
      view,
    },
  ];
}

const doesBoth = (run: string): RunPredicate => ({
  all: [
    { ops: { error: 'could not be confirmed' }, count: 0, run },
    { not: { mishap: 'double booking', run } },
  ],
});
const [majority, unlessObjected] = [doesBoth('consistency'), doesBoth('availability')];
const balance: View = {
  kind: 'copies',
  keys: ['balance'],
  messages: { hide: ['ok'] },
  places: { atm: [18, 35], bank: [82, 35] },
};
const firstCustomers = { from: CONCERT, until: CONCERT + 1500 };
const BOTS = ['consistency', 'availability', 'patience'];

export const boxOffice: LessonDefinition = {
  script: {
    seed: 1,
    system: 'box-office',
    workload: 'seats',
    knobs: { byHand: true, waits: 'for-answers' },
    nodes: 5,
    until: END,
    steps: [
      ...queues(0, PRACTICE_SEATS, 'automatic', PRACTICE_CUSTOMERS),
      { at: CONCERT, do: 'cut', between: [NODES.slice(0, 2), NODES.slice(2)] },
      ...queues(CONCERT, CONCERT_SEATS, 'ask-until-agreed'),
      { at: CONCERT + SELLING_MS, do: 'heal' },
      { at: GALA, do: 'cut', between: [NODES.slice(0, 3), NODES.slice(3)] },
      ...queues(GALA, GALA_SEATS, 'automatic'),
      { at: GALA + SELLING_MS, do: 'heal' },
      { at: CINEMA, do: 'link', from: NODES, to: NODES, delay: 1000 },
      ...queues(CINEMA, CINEMA_SEATS, 'automatic'),
    ],
  },
  runs: {
    consistency: { knobs: { prefers: 'consistency', waits: 'for-holds' } },
    availability: { knobs: { prefers: 'availability', waits: 'for-holds' } },
    patience: { knobs: { prefers: 'consistency', waits: 'for-answers' } },
    cash: {
      system: 'outbox',
      workload: 'key-value',
      knobs: {},
      nodes: ['atm', 'bank'],
      until: 20_000,
      steps: [
        { at: 1000, do: 'increment', node: 'bank', key: 'balance', value: 300 },
        { at: 3000, do: 'isolate', node: 'atm' },
        { at: 4000, do: 'increment', node: 'bank', key: 'balance', value: -300 },
        { at: 4300, do: 'increment', node: 'atm', key: 'balance', value: -100 },
        { at: 4800, do: 'heal' },
      ],
    },
  },
  view: { kind: 'seats', places: { n1: [20, 22], n2: [20, 78], n3: [52, 78], n4: [84, 78], n5: [80, 22] } },
  slides: [
    { kind: 'scene', id: 'practice', until: CONCERT, view: follow('1A'), focus: [] },
    ...round(1, CONCERT, CONCERT + SELLING_MS, 1, follow('2A', 'all')),
    { kind: 'seats', id: 'seats-1' },
    { kind: 'moment', id: 'moment-1', decision: 'serve', otherwise: 'refuse' },
    { kind: 'scene', id: 'heal', from: CONCERT, until: GALA, focus: [] },
    { kind: 'ballot', id: 'rule', option: 'rule', values: ['majority', 'unopposed', 'unanimous'] },
    ...round(2, GALA, GALA + SELLING_MS, 20, follow('4B', 'all')),
    { kind: 'seats', id: 'seats-2' },
    ...round(3, CINEMA, END, 5, { ...follow('7C', 'yes', 'no'), kind: 'sequence' }),
    { kind: 'plot', id: 'standings', runs: [], points: 'teams' },
    { kind: 'question', about: { run: 'consistency', at: CONCERT + 500 }, preview: [], view: follow('2B') },
    {
      kind: 'recap',
      id: 'refusing',
      run: 'consistency',
      ...firstCustomers,
      view: follow('2B'),
      when: { ops: { key: '2B' }, are: { class: 'fail' } },
    },
    {
      kind: 'recap',
      id: 'selling',
      run: 'availability',
      ...firstCustomers,
      view: { ...follow('2A', 'yes'), kind: 'sequence', nodes: ['n1', 'n3'] },
      when: { mishap: 'double booking' },
    },
    { kind: 'result', picture: { run: 'availability', ...firstCustomers, view: follow('2A', 'all') } },
    { kind: 'plot', id: 'stakes', runs: BOTS, points: 'runs' },
  ],
  choices: [
    { all: [majority, { not: unlessObjected }] },
    { all: [{ not: majority }, unlessObjected] },
    { all: [majority, unlessObjected] },
    { all: [{ not: majority }, { not: unlessObjected }] },
  ],
  expected: 3,
  also: { not: { mishap: 'double booking', run: 'consistency' } },
  apply: {
    expected: 1,
    about: { run: 'cash', at: 4000 },
    preview: [],
    view: balance,
    answer: {
      id: 'overdraft',
      run: 'cash',
      from: 4000,
      view: { ...balance, kind: 'sequence' },
      when: { held: 'balance', is: -100 },
    },
  },
};
