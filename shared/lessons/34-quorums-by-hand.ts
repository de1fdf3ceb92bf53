import type { View } from '../scene/view.ts';
import { attackScript, READ_AT } from '../teaching/exercises/quorum-script.ts';
import { COPIES } from '../teaching/exercises/quorum-sets.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

type Script = LessonFacts['script'];

const SIZES = [
  { w: 1, r: 5 },
  { w: 2, r: 2 },
  { w: 3, r: 3 },
  { w: 5, r: 1 },
];

const copies: View = { kind: 'copies', keys: ['colour'] };
const sets: View = { ...copies, sets: true };
/** Leaves out the round in which a writer asks for the latest version. */
const writing: View = { ...copies, messages: { hide: ['read', 'value', 'nothing'] } };
const quorum: View = { kind: 'quorum', keys: ['colour'] };
const reads = (at: string, got: string): Fact => ({ ops: { at, kind: 'read' }, are: { got } });
const succeeds = (at: string): Fact => ({ ops: { at }, last: { class: 'ok' } });

/** The read overlaps the write as little as it can. */
const attack = (w: number, r: number): Script =>
  attackScript({ written: COPIES.slice(0, w), read: COPIES.slice(-r).reverse() });

const split = (w: number, r: number): Script => ({
  ...attack(w, r),
  groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5'] },
  until: 5000,
  steps: [
    { at: 100, do: 'write', node: 'n1', key: 'colour', value: 'red' },
    { at: 1000, do: 'cut', between: ['A', 'B'] },
    { at: 2000, do: 'write', node: 'n1', key: 'colour', value: 'green' },
    { at: 3000, do: 'read', node: 'n2', key: 'colour' },
    { at: 4000, do: 'read', node: 'n5', key: 'colour' },
  ],
});

export const quorumsByHand: LessonFacts = {
  id: '34-quorums-by-hand',
  claims: ['QF'],
  script: {
    seed: 1,
    system: 'quorum',
    nodes: 3,
    until: 14000,
    steps: [
      { at: 2000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 4500, do: 'write', node: 'n1', key: 'colour', value: 'green' },
      // The writer has learnt the latest version from a majority, and has not yet sent green.
      { at: 4540, do: 'isolate', node: 'n1' },
      { at: 8000, do: 'heal' },
      { at: 8000, do: 'isolate', node: 'n3' },
      { at: 8100, do: 'read', node: 'n2', key: 'colour' },
      { at: 11000, do: 'heal' },
      { at: 11000, do: 'isolate', node: 'n1' },
      { at: 11100, do: 'read', node: 'n3', key: 'colour' },
    ],
  },
  runs: {
    ...Object.fromEntries(
      SIZES.flatMap(({ w, r }) => [
        [`w${w}-attack`, attack(w, r)],
        [`w${w}-split`, split(w, r)],
      ]),
    ),
    'write-back': {
      system: 'cassandra',
      knobs: { consistency: 'QUORUM', maxHintWindow: 0 },
      until: 45000,
      steps: [
        { at: 2000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
        // Crashes lose the write's messages. After a partition, TCP would deliver them before the reader could.
        { at: 4000, do: 'crash', node: 'n2' },
        { at: 4000, do: 'crash', node: 'n3' },
        { at: 4500, do: 'write', node: 'n1', key: 'colour', value: 'green' },
        { at: 10000, do: 'restart', node: 'n2' },
        { at: 44000, do: 'read', node: 'n1', key: 'colour' },
      ],
    },
  },
  view: copies,
  slides: [
    {
      kind: 'recap',
      id: 'copies',
      run: 'w2-attack',
      until: 190,
      view: { ...writing, kind: 'quorum' },
    },
    {
      kind: 'exercise',
      id: 'design',
      task: { kind: 'quorum-design' },
      about: { run: 'w2-attack', at: 190 },
      preview: [],
    },
    { kind: 'reveal', id: 'designs' },
    {
      kind: 'exercise',
      id: 'attack',
      task: { kind: 'quorum-attack', design: 'design' },
      about: { run: 'w2-attack', at: READ_AT },
      preview: [],
      view: sets,
    },
    { kind: 'reveal', id: 'attacks' },
    { kind: 'reveal', id: 'one-write', show: 'write' },
    { kind: 'reveal', id: 'one-read', show: 'read' },
    { kind: 'reveal', id: 'rule', show: 'all' },
    {
      kind: 'exercise',
      id: 'sizes',
      about: { run: 'w3-split', at: 1500 },
      preview: [],
      task: {
        kind: 'trial',
        options: SIZES.map(({ w }) => ({
          id: `w${w}`,
          runs: [`w${w}-attack`, `w${w}-split`, `w${w}-split`],
        })),
        cases: [
          { id: 'fresh', when: reads('n5', 'green'), from: READ_AT, view: sets },
          { id: 'write', when: succeeds('n1'), from: 2000, until: 3000, view: quorum },
          { id: 'read', when: succeeds('n2'), from: 3000, until: 4000, view: quorum },
        ],
      },
    },
    { kind: 'reveal', id: 'majorities' },
    {
      kind: 'recap',
      id: 'cost',
      run: 'w3-split',
      from: 4000,
      view: quorum,
      when: { ops: { at: 'n5' }, are: { class: 'fail' } },
    },
    { kind: 'scene', id: 'red', until: 4000, view: writing },
    {
      kind: 'scene',
      id: 'green',
      until: 8000,
      view: writing,
      when: {
        all: [
          { ops: { value: 'green' }, are: { class: 'info' } },
          { held: 'colour', distinct: 2 },
        ],
      },
    },
    { kind: 'question', preview: [] },
    { kind: 'scene', id: 'first', focus: ['n2'], until: 11000, when: reads('n2', 'green') },
    { kind: 'scene', id: 'second', focus: ['n3'], until: 14000, when: reads('n3', 'red') },
    { kind: 'result', votesOnly: true },
    {
      kind: 'recap',
      id: 'backwards',
      from: 0,
      view: { kind: 'timeline', nodes: ['n1', 'n2', 'n3'], singleCopy: true },
      when: { verdict: 'linearizable', is: 'violated' },
    },
    { kind: 'term', id: 'quorum' },
  ],
  choices: [
    { all: [reads('n2', 'red'), reads('n3', 'red')] },
    { all: [reads('n2', 'green'), reads('n3', 'green')] },
    { all: [reads('n2', 'green'), reads('n3', 'red')] },
  ],
  expected: 2,
  apply: {
    expected: 0,
    about: { run: 'write-back', at: 44000 },
    preview: [44000],
    recap: {
      id: 'write-back',
      run: 'write-back',
      from: 44000,
      view: { ...copies, messages: { hide: ['digest'] } },
      when: reads('n1', 'green'),
    },
  },
  summary: {
    run: 'w3-attack',
    from: READ_AT,
    view: {
      ...sets,
      places: { n1: [12, 25], n2: [12, 75], n3: [42, 70], n4: [76, 85], n5: [72, 12] },
    },
  },
};
