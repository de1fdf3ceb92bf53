import type { View } from '#shared/scene/view.ts';
import type { Script, ScriptStep } from '#shared/simulate/script.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import type { SlideSpec } from '#shared/teaching/slide-spec.ts';
import { sequence } from './views.ts';

const [CART, LAMPS, REVIEWS] = ['cart/basket', 'stock/lamp', 'cart/reviews'];
/** The shop workload knows the opening stock of its own keys only, so its chairs stand for tickets. */
const TICKETS = 'stock/chair';

/** Every feature meets the same partition, and has two requests during it, once B has a leader. */
const [SET_UP, CUT, FIRST, SECOND, HEAL, END] = [4000, 6000, 12000, 12500, 24000, 34000];
const STILL_WAITING = FIRST + 9000;

const copies = (...keys: string[]): View => ({ kind: 'copies', keys, messages: { hide: ['all'] } });
const quorum = (key: string): View => ({ ...copies(key), kind: 'quorum' });

const servesA: RunPredicate = { ops: { phase: 'during', at: 'A' }, are: { class: 'ok' } };
const noStaleRead: RunPredicate = { not: { mishap: 'stale read' } };
const oversold: RunPredicate = { mishap: 'oversold stock' };

type Choice = 'cp' | 'ap';

type Feature = {
  readonly id: string;
  readonly key: string;
  /** Default: the shop's. */
  readonly workload?: string;
  /** The system that plays the AP choice. The CP choice is always etcd. */
  readonly apSystem: string;
  readonly steps: readonly ScriptStep[];
  /** What the AP choice puts at risk. */
  readonly isCorrect: RunPredicate;
  /** The choice whose cost the wall shows. Each phone shows that of its student's choice. */
  readonly shown: Choice;
};

const staleInA = (key: string, old: string, latest: string): ScriptStep[] => [
  { at: SET_UP, do: 'write', node: 'n2', key, value: old },
  { at: FIRST, do: 'write', node: 'n2', key, value: latest },
  { at: SECOND, do: 'read', node: 'n1', key },
];

const FEATURES: readonly Feature[] = [
  {
    id: 'catalogue',
    key: 'price',
    workload: 'key-value',
    apSystem: 'last-write-wins',
    steps: staleInA('price', '€20', '€25'),
    isCorrect: noStaleRead,
    shown: 'ap',
  },
  {
    id: 'stock',
    key: LAMPS,
    apSystem: 'outbox',
    steps: [
      { at: SET_UP, do: 'checkout', node: 'n2', key: LAMPS, value: 9 },
      { at: FIRST, do: 'checkout', node: 'n1', key: LAMPS, value: 1 },
      { at: SECOND, do: 'checkout', node: 'n2', key: LAMPS, value: 1 },
    ],
    isCorrect: { not: oversold },
    shown: 'cp',
  },
  {
    id: 'cart',
    key: CART,
    apSystem: 'outbox',
    steps: [
      { at: SET_UP, do: 'add', node: 'n2', key: CART, value: 'mug' },
      { at: FIRST, do: 'add', node: 'n1', key: CART, value: 'rug' },
      { at: SECOND, do: 'add', node: 'n2', key: CART, value: 'chair' },
    ],
    isCorrect: { not: { split: true } },
    shown: 'cp',
  },
  {
    id: 'payment',
    key: 'card',
    apSystem: 'outbox',
    steps: [
      { at: SET_UP, do: 'write', node: 'n2', key: 'card', value: 100 },
      { at: FIRST, do: 'transfer', node: 'n1', key: 'card', to: 'shop', value: 100 },
      { at: SECOND, do: 'transfer', node: 'n2', key: 'card', to: 'shop', value: 100 },
    ],
    workload: 'bank',
    isCorrect: { ops: { kind: 'transfer', class: 'ok' }, count: 1 },
    shown: 'ap',
  },
  {
    id: 'reviews',
    key: REVIEWS,
    apSystem: 'outbox',
    steps: [
      { at: SET_UP, do: 'post', node: 'n2', key: REVIEWS, value: 'Great!' },
      { at: FIRST, do: 'post', node: 'n2', key: REVIEWS, value: 'Too dim' },
      { at: SECOND, do: 'read', node: 'n1', key: REVIEWS },
    ],
    isCorrect: { ops: { kind: 'read', class: 'ok', lacks: ['Too dim'] }, count: 0 },
    shown: 'ap',
  },
  {
    id: 'recommendations',
    key: 'suggestion',
    workload: 'key-value',
    apSystem: 'last-write-wins',
    steps: staleInA('suggestion', 'rug', 'desk'),
    isCorrect: noStaleRead,
    shown: 'cp',
  },
];

const CHOICES: readonly Choice[] = ['cp', 'ap'];
const oneStore = (system: string): Partial<Script> => ({ system, knobs: {}, stores: {} });

function runOf({ workload = 'shop', apSystem, steps }: Feature, choice: Choice): Partial<Script> {
  const faults: ScriptStep[] = [
    { at: CUT, do: 'cut', between: ['A', 'B'] },
    { at: HEAL, do: 'heal' },
  ];
  return {
    ...oneStore(choice === 'cp' ? 'etcd' : apSystem),
    workload,
    until: END,
    steps: [...steps, ...faults].sort((a, b) => a.at - b.at),
  };
}

/** The students' choice, both choices' results, and the cost of one in its run. */
function slidesOf({ id, key, steps, isCorrect, shown }: Feature): SlideSpec[] {
  // A change that times out in its first read is drawn as failed, but its customer cannot know that. So it is shown waiting.
  const refusedUntil = steps.some((step) => step.do === 'read') ? HEAL : STILL_WAITING;
  const refusal = { from: FIRST, until: refusedUntil, view: quorum(key) };
  const anomaly = { from: FIRST, until: HEAL, view: copies(key) };
  // One player has just seen their own choice on the cluster, and it may be the same run.
  const history: View = { kind: 'timeline', keys: [key], nodes: ['n1', 'n2'], from: CUT };
  return [
    {
      kind: 'exercise',
      id,
      about: { run: `${id}-ap`, at: CUT },
      preview: [CUT, FIRST, SECOND],
      view: copies(key),
      task: {
        kind: 'trial',
        marked: false,
        options: CHOICES.map((choice) => ({ id: choice, runs: [`${id}-${choice}`, `${id}-${choice}`] })),
        cases: [
          { id: 'served', when: servesA, ...refusal },
          { id: 'correct', when: isCorrect, ...anomaly },
        ],
      },
    },
    { kind: 'reveal', id: `${id}-results` },
    {
      kind: 'recap',
      id: `${id}-cost`,
      run: `${id}-${shown}`,
      from: FIRST,
      until: shown === 'cp' ? refusedUntil : HEAL,
      view: history,
      when: { not: shown === 'cp' ? servesA : isCorrect },
    },
  ];
}

const rugIsAdded: RunPredicate = { ops: { kind: 'add', value: 'rug' }, are: { class: 'ok' } };
const seesRug: RunPredicate = { ops: { kind: 'read' }, are: { has: ['rug'] } };
const orderSucceeds: RunPredicate = { ops: { phase: 'during', kind: 'checkout' }, are: { class: 'ok' } };

const steps: ScriptStep[] = [
  { at: 4000, do: 'checkout', node: 'n2', key: LAMPS, value: 9 },
  { at: 7000, do: 'add', node: 'n1', key: CART, value: 'lamp' },
  { at: 8000, do: 'cut', between: ['A', 'B'] },
  { at: 15000, do: 'add', node: 'n1', key: CART, value: 'rug' },
  { at: 24000, do: 'read', node: 'n3', key: CART },
  { at: 26000, do: 'checkout', node: 'n3', key: LAMPS, value: 1 },
  { at: 35000, do: 'heal' },
];

export const oneShopTwoStores: LessonDefinition = {
  claims: ['S3', 'R5', 'M4', 'PP2', 'RF2', 'RF4', 'Q2', 'DS1', 'DS2', 'D18', 'R10', 'A8', 'A9'],
  script: {
    seed: 1,
    system: 'riak',
    knobs: { allowMult: true, n: 3 },
    stores: { stock: { system: 'etcd' } },
    workload: 'shop',
    nodes: 3,
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    until: 70000,
    // One copy is enough for a change to the cart.
    steps: steps.map((step) => (step.do === 'add' ? { ...step, options: { dw: 'one', w: 'one' } } : step)),
  },
  runs: {
    ...Object.fromEntries(
      FEATURES.flatMap((feature) =>
        CHOICES.map((choice) => [`${feature.id}-${choice}`, runOf(feature, choice)]),
      ),
    ),
    strict: { ...oneStore('etcd'), steps },
    loose: { ...oneStore('outbox'), steps },
    tickets: {
      ...oneStore('outbox'),
      nodes: 2,
      groups: { A: ['n1'], B: ['n2'] },
      until: 12000,
      steps: [
        { at: 1000, do: 'checkout', node: 'n1', key: TICKETS, value: 9 },
        { at: 1500, do: 'post', node: 'n1', key: REVIEWS, value: 'Great!' },
        { at: 2000, do: 'add', node: 'n2', key: 'cart/wishes', value: 'opera' },
        { at: 3000, do: 'cut', between: ['A', 'B'] },
        { at: 4000, do: 'checkout', node: 'n1', key: TICKETS, value: 1 },
        { at: 4500, do: 'checkout', node: 'n2', key: TICKETS, value: 1 },
      ],
    },
  },
  view: { ...copies(CART), places: { n1: [50, 30], n2: [28, 30], n3: [76, 30] } },
  slides: [
    ...FEATURES.flatMap(slidesOf),
    { kind: 'scene', id: 'stores', until: 7000, view: quorum(LAMPS), when: { held: LAMPS, is: 1 } },
    { kind: 'scene', id: 'basket', until: 8000, view: quorum(CART), when: { held: CART, is: ['lamp'] } },
    { kind: 'question', preview: [8000, 15000, 24000] },
    { kind: 'scene', id: 'carts', until: 24000, view: quorum(CART), when: rugIsAdded },
    { kind: 'scene', id: 'checkout', until: 26000, when: { not: seesRug } },
    { kind: 'scene', id: 'orders', until: 35000, view: quorum(LAMPS), when: orderSucceeds },
    {
      kind: 'scene',
      id: 'heal',
      until: 70000,
      from: 15000,
      view: sequence(['n1', 'n3'], ['ok', 'repair', 'read', 'value', 'vote', 'vote?', 'leader', 'no'], {
        keys: [CART],
      }),
      when: { held: CART, is: ['lamp', 'rug'] },
    },
    {
      kind: 'result',
      picture: { from: 15000, until: 35000, view: { kind: 'timeline', from: 8000, nodes: ['n1', 'n3'] } },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['strict', 'loose', 'main'],
      scenarios: { strict: ['stock-cp'], loose: ['stock-ap'], main: ['stock-cp'] },
      tableOnly: true,
      checks: [
        { id: 'carts', when: rugIsAdded },
        { id: 'orders', when: { ops: { phase: 'during', at: 'A', kind: 'checkout' }, are: { class: 'ok' } } },
        { id: 'complete', when: { not: { all: [rugIsAdded, { not: seesRug }] } } },
        { id: 'stock', when: { not: oversold } },
      ],
      when: { all: [rugIsAdded, { not: oversold }, { mishap: 'oversold stock', run: 'stock-ap' }] },
    },
  ],
  choices: [
    { not: orderSucceeds },
    { all: [orderSucceeds, seesRug] },
    { all: [orderSucceeds, { not: seesRug }] },
  ],
  expected: 2,
  apply: {
    expected: 1,
    about: { run: 'tickets', at: 3000 },
    preview: [3000],
    view: copies(REVIEWS, TICKETS, 'cart/wishes'),
    answer: {
      id: 'sold-twice',
      run: 'tickets',
      from: 3000,
      view: copies(TICKETS),
      when: oversold,
    },
  },
};
