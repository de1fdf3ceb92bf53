import type { View } from '../scene/view.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';
import type { SlideSpec } from '../teaching/slide-spec.ts';

type Script = LessonFacts['script'];
type Step = Script['steps'][number];

const CUT_AT = 3000;
const HEAL_AT = 86990;
const END = 120000;

const add = (at: number, node: string, value: string): Step => ({ at, do: 'add', node, key: 'cart', value });
const remove = (at: number, node: string, value: string): Step => ({
  at,
  do: 'remove',
  node,
  key: 'cart',
  value,
});
const read = (at: number, node: string): Step => ({ at, do: 'read', node, key: 'cart' });
const holds = (...is: string[]): Fact => ({ held: 'cart', is });
const carts: View = { kind: 'copies', keys: ['cart'], messages: { hide: ['ok'] } };
/** A read asks the other copies too, but does not wait for them. */
const local: View = { ...carts, messages: { hide: ['ok', 'read', 'value'], show: ['queued'] } };
const merging: View = { ...carts, requests: 0, places: { n1: [24, 50], n2: [76, 50] } };

/** Has Riak answer each request from one copy. */
const withOneCopy = (steps: readonly Step[]): Step[] =>
  steps.map((step): Step => {
    if (step.do === 'read') return { ...step, options: { r: 'one' } };
    return 'key' in step ? { ...step, options: { dw: 'one', w: 'one' } } : step;
  });

/** TCP delivers each cart after the heal. Retries would only crowd the picture. */
const sendOnce = { retryMs: 60000 };

/** Each rule is played by a system that merges in that way. */
const RULES = [
  { id: 'latest', system: 'last-write-wins', knobs: sendOnce },
  { id: 'union', system: 'vector-clock', knobs: sendOnce },
  { id: 'tags', system: 'riak', knobs: { allowMult: true, n: 2 } },
  { id: 'replay', system: 'outbox', knobs: {} },
];

/** Both carts begin with apples and milk. */
const CASES: readonly { id: string; steps: Step[]; when: Fact }[] = [
  {
    id: 'add',
    steps: [add(84000, 'n1', 'bread'), add(85000, 'n2', 'eggs'), read(END, 'n1'), read(END, 'n2')],
    when: { ops: { kind: 'read' }, are: { has: ['bread', 'eggs'] } },
  },
  {
    id: 'remove',
    steps: [remove(84000, 'n1', 'apples'), add(85000, 'n2', 'eggs')],
    when: holds('eggs', 'milk'),
  },
  {
    id: 'undo',
    steps: [remove(84000, 'n1', 'apples'), remove(85000, 'n2', 'apples'), add(86000, 'n2', 'apples')],
    when: { held: 'cart', distinct: 1 },
  },
];

function runOf({ id, ...store }: (typeof RULES)[number], steps: readonly Step[]): Partial<Script> {
  return {
    ...store,
    nodes: 2,
    groups: { A: ['n1'], B: ['n2'] },
    until: END + 500,
    steps: [
      add(1000, 'n1', 'apples'),
      add(2000, 'n1', 'milk'),
      // Riak's remove begins with a quorum read, which needs stand-in replicas. These take over a minute to start.
      { at: CUT_AT, do: 'cut', between: ['A', 'B'] },
      ...steps,
      { at: HEAL_AT, do: 'heal' },
      // This store takes the union at the next change. Both carts have milk, so this one does nothing else.
      ...(id === 'union' ? [add(92000, 'n1', 'milk')] : []),
    ],
  };
}

/** The teams' rules are tried on the first `count` cases. */
function round(id: string, count: number): Extract<SlideSpec, { kind: 'exercise' }> {
  const cases = CASES.slice(0, count);
  return {
    kind: 'exercise',
    id,
    about: { run: `replay-${cases.at(-1)?.id ?? ''}`, at: HEAL_AT },
    view: merging,
    preview: [],
    task: {
      kind: 'team-trial',
      options: RULES.map((rule) => ({ id: rule.id, runs: cases.map((one) => `${rule.id}-${one.id}`) })),
      cases: cases.map((one) => ({ id: one.id, when: one.when, from: HEAL_AT, until: END, view: merging })),
    },
  };
}

const healed = (id: string, run: string, when: Fact): SlideSpec => ({
  kind: 'recap',
  id,
  run,
  from: HEAL_AT,
  until: END,
  view: merging,
  when,
});
const reads = (phase: 'during' | 'after', ...got: string[]): Fact => ({
  ops: { phase, kind: 'read' },
  are: { got },
});

export const mergingByHand: LessonFacts = {
  id: '35-merging-by-hand',
  claims: ['A5'],
  script: {
    seed: 1,
    system: 'riak',
    knobs: { allowMult: true, n: 3 },
    workload: 'cart',
    nodes: 3,
    groups: { A: ['n1', 'n2'], B: ['n3'] },
    until: 12000,
    steps: withOneCopy([
      add(1000, 'n2', 'milk'),
      { at: CUT_AT, do: 'cut', between: ['A', 'B'] },
      add(4000, 'n1', 'bread'),
      read(5000, 'n3'),
      { at: 7000, do: 'heal' },
      read(11000, 'n3'),
    ]),
  },
  runs: {
    ...Object.fromEntries(
      RULES.flatMap((rule) => CASES.map(({ id, steps }) => [`${rule.id}-${id}`, runOf(rule, steps)])),
    ),
    // Riak's tags are internal. Here they are part of the items, so that the class can see them.
    'visible-tags': {
      ...runOf({ id: 'replay', system: 'outbox', knobs: {} }, []),
      steps: [
        add(1000, 'n1', 'apples #1'),
        add(2000, 'n1', 'milk #2'),
        { at: CUT_AT, do: 'cut', between: ['A', 'B'] },
        remove(84000, 'n1', 'apples #1'),
        remove(85000, 'n2', 'apples #1'),
        add(86000, 'n2', 'apples #3'),
        { at: HEAL_AT, do: 'heal' },
      ],
    },
    seat: {
      ...runOf({ id: 'tags', system: 'riak', knobs: { allowMult: true, n: 2 } }, []),
      workload: 'key-value',
      steps: withOneCopy([
        { at: CUT_AT, do: 'cut', between: ['A', 'B'] },
        { at: 4000, do: 'add', node: 'n1', key: 'buyers', value: 'Ada' },
        { at: 4000, do: 'add', node: 'n2', key: 'buyers', value: 'Ben' },
        { at: 7000, do: 'heal' },
      ]),
      until: 12000,
    },
  },
  view: carts,
  slides: [
    {
      kind: 'scene',
      id: 'two-carts',
      run: 'latest-add',
      from: 84000,
      until: 85500,
      when: { held: 'cart', distinct: 2 },
    },
    round('first', 1),
    { kind: 'reveal', id: 'first-results' },
    healed('lost', 'latest-add', holds('apples', 'eggs', 'milk')),
    round('second', 2),
    { kind: 'reveal', id: 'second-results' },
    healed('resurrected', 'union-remove', holds('apples', 'eggs', 'milk')),
    round('third', 3),
    { kind: 'reveal', id: 'third-results' },
    healed('diverged', 'replay-undo', { held: 'cart', distinct: 2 }),
    { ...round('last', 3), about: { run: 'visible-tags', at: HEAL_AT } },
    { kind: 'reveal', id: 'last-results', show: 'all' },
    healed('crdt', 'visible-tags', holds('apples #3', 'milk #2')),
    { kind: 'scene', id: 'milk', until: CUT_AT },
    { kind: 'question', preview: [CUT_AT, 4000, 5000] },
    { kind: 'scene', id: 'stale', until: 7000, view: local, when: reads('during', 'milk') },
    { kind: 'scene', id: 'converged', until: 12000, view: local, when: holds('bread', 'milk') },
    { kind: 'result', votesOnly: true },
    { kind: 'term', id: 'eventual' },
  ],
  choices: [
    reads('during', 'bread', 'milk'),
    { all: [reads('during', 'milk'), reads('after', 'bread', 'milk')] },
    reads('after', 'milk'),
  ],
  expected: 1,
  apply: {
    expected: 2,
    about: { run: 'seat', at: 7000 },
    preview: [],
    view: { ...merging, keys: ['buyers'] },
    recap: {
      id: 'two-buyers',
      run: 'seat',
      from: 7000,
      view: { ...merging, keys: ['buyers'] },
      when: { held: 'buyers', is: ['Ada', 'Ben'] },
    },
  },
  summary: { run: 'visible-tags', from: HEAL_AT, until: END, view: merging },
};
