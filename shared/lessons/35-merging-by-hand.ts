import type { View } from '#shared/scene/view.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { Lesson, LessonDefinition } from '#shared/teaching/lesson.ts';
import type { SlideSpec } from '#shared/teaching/slide-spec.ts';

type Script = LessonDefinition['script'];
type Step = Script['steps'][number];

const CUT_AT = 3000;
/** Soon after the changes, so that no retry crowds the charts. */
const HEAL_AT = 6990;
const END = 20000;

const add = (at: number, node: string, value: string): Step => ({ at, do: 'add', node, key: 'cart', value });
const remove = (at: number, node: string, value: string): Step => ({
  at,
  do: 'remove',
  node,
  key: 'cart',
  value,
});
const read = (at: number, node: string): Step => ({ at, do: 'read', node, key: 'cart' });
const holds = (...is: string[]): RunPredicate => ({ held: 'cart', is });
const carts: View = { kind: 'copies', keys: ['cart'], messages: { hide: ['ok'] } };
const chart: View = { ...carts, kind: 'sequence' };
const merging: View = { ...carts, requests: 0, places: { n1: [24, 50], n2: [76, 50] } };
const merged: View = { ...merging, messages: { hide: ['all'] } };

/** TCP delivers each cart after the heal. Retries would only crowd the picture. */
const sendOnce = { retryMs: 60000 };

/** Each rule is played by a system that merges in that way. */
const RULES = [
  { id: 'latest', system: 'last-write-wins', knobs: sendOnce },
  { id: 'union', system: 'vector-clock', knobs: sendOnce },
  { id: 'replay', system: 'outbox', knobs: {} },
];

/** Both carts begin with apples and milk. */
const CASES: readonly { id: string; steps: Step[]; when: RunPredicate }[] = [
  {
    id: 'add',
    steps: [add(6400, 'n1', 'bread'), add(6600, 'n2', 'eggs'), read(END, 'n1'), read(END, 'n2')],
    when: { ops: { kind: 'read' }, are: { has: ['bread', 'eggs'] } },
  },
  {
    id: 'remove',
    steps: [remove(6400, 'n1', 'apples'), add(6600, 'n2', 'eggs')],
    when: holds('eggs', 'milk'),
  },
  {
    id: 'clash',
    steps: [remove(6400, 'n1', 'apples'), add(6600, 'n2', 'apples')],
    when: { held: 'cart', distinct: 1 },
  },
];

function runOf({ id, ...store }: (typeof RULES)[number], steps: readonly Step[]): Partial<Script> {
  return {
    ...store,
    until: END + 500,
    steps: [
      add(1000, 'n1', 'apples'),
      add(2000, 'n1', 'milk'),
      { at: CUT_AT, do: 'cut', between: ['A', 'B'] },
      ...steps,
      { at: HEAL_AT, do: 'heal' },
      // This store takes the union at the next change. Both carts have milk, so this one does nothing else.
      ...(id === 'union' ? [add(12000, 'n1', 'milk')] : []),
    ],
  };
}

const healed = (id: string, run: string, when: RunPredicate, view: View): SlideSpec => ({
  kind: 'recap',
  id,
  run,
  from: CUT_AT,
  until: 11000,
  view,
  when,
});

export const mergingByHand: LessonDefinition = {
  claims: ['A2', 'A4', 'Q3'],
  // Replaying changes to numbered items is an observed-remove set whose tags the class can see.
  script: {
    seed: 1,
    system: 'outbox',
    workload: 'cart',
    nodes: 2,
    groups: { A: ['n1'], B: ['n2'] },
    until: 12000,
    steps: [
      add(1000, 'n1', 'apples #1'),
      { at: CUT_AT, do: 'cut', between: ['A', 'B'] },
      add(6400, 'n2', 'apples #2'),
      remove(6600, 'n1', 'apples #1'),
      { at: HEAL_AT, do: 'heal' },
    ],
  },
  runs: {
    ...Object.fromEntries(
      RULES.flatMap((rule) => CASES.map(({ id, steps }) => [`${rule.id}-${id}`, runOf(rule, steps)])),
    ),
    versions: {
      system: 'vector-clock',
      workload: 'key-value',
      knobs: sendOnce,
      steps: [
        { at: 1000, do: 'write', node: 'n1', key: 'colour', value: 'grey' },
        { at: CUT_AT, do: 'cut', between: ['A', 'B'] },
        { at: 6400, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
        { at: 6600, do: 'write', node: 'n2', key: 'colour', value: 'orange' },
        { at: HEAL_AT, do: 'heal' },
      ],
    },
  },
  view: carts,
  slides: [
    {
      kind: 'recap',
      id: 'versions',
      run: 'versions',
      from: CUT_AT,
      view: { kind: 'siblings', keys: ['colour'], messages: { hide: ['all'] } },
      when: { held: 'colour', distinct: 2 },
    },
    {
      kind: 'exercise',
      id: 'rule',
      about: { run: 'replay-add', at: HEAL_AT },
      view: merging,
      preview: [],
      task: {
        kind: 'trial',
        marked: false,
        options: RULES.map((rule) => ({ id: rule.id, runs: CASES.map(({ id }) => `${rule.id}-${id}`) })),
        cases: CASES.map(({ id, when }) => ({ id, when, from: HEAL_AT, until: END, view: merged })),
      },
    },
    { kind: 'reveal', id: 'results' },
    healed('lost', 'latest-add', holds('apples', 'eggs', 'milk'), {
      ...carts,
      messages: { hide: ['ok'], from: HEAL_AT },
    }),
    {
      kind: 'recap',
      id: 'resurrected',
      run: 'union-remove',
      from: CUT_AT,
      view: { ...merging, requests: 1, messages: { hide: ['ok'], show: ['write', 'queued'], from: HEAL_AT } },
      when: holds('apples', 'eggs', 'milk'),
    },
    healed('diverged', 'replay-clash', { held: 'cart', distinct: 2 }, chart),
    { kind: 'scene', id: 'tags', until: CUT_AT },
    { kind: 'question', preview: [CUT_AT, 6400, 6600] },
    {
      kind: 'scene',
      id: 'merge',
      until: 12000,
      view: { ...carts, messages: { hide: ['all'] } },
      when: holds('apples #2'),
    },
    { kind: 'result', picture: { from: HEAL_AT, view: merging } },
  ],
  choices: [holds(), holds('apples #2'), holds('apples #1', 'apples #2'), { held: 'cart', distinct: 2 }],
  expected: 1,
};

/** In class, students find the order of the add and the remove themselves, in place of the prediction and its cards. */
export function survivingAddGoal({ script, slides = [] }: Lesson): Partial<Lesson> {
  return {
    goal: { survives: 'apples', key: 'cart' },
    choices: undefined,
    expected: undefined,
    // These links have no jitter, which would let a remove overtake its own add and leave the carts different.
    script: { ...script, distances: 'one-region' },
    slides: [
      ...slides.slice(
        0,
        slides.findIndex(({ kind }) => kind === 'question'),
      ),
      {
        kind: 'question',
        until: CUT_AT + 1,
        // It takes two, and an odd number of students leaves one alone.
        standIns: {
          n1: { kind: 'add', key: 'cart', value: 'apples #3' },
          n2: { kind: 'add', key: 'cart', value: 'apples #2' },
        },
        preview: [],
        view: { ...carts, requests: 1 },
      },
      {
        kind: 'scene',
        id: 'heal',
        until: 12000,
        closesGoal: true,
        view: merged,
      },
      { kind: 'result', picture: { from: CUT_AT, view: { kind: 'timeline', from: CUT_AT } } },
    ],
  };
}
