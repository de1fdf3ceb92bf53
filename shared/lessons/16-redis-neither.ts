import type { View } from '#shared/scene/view.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

const accepted = (value: string): RunPredicate => ({ ops: { value }, are: { class: 'ok' } });
const refused = (value: string): RunPredicate => ({ ops: { value, class: 'ok' }, count: 0 });
const blueIsLost: RunPredicate = { ops: { value: 'blue', class: 'ok', lost: true }, count: 1 };
const copies: View = { kind: 'copies', keys: ['colour'] };
/** The three masters and the colour's replica. The other two replicas have no part in the story. */
const masters: View = { ...copies, nodes: ['n1', 'n2', 'n3', 'n5'] };
const afterHeal: View = {
  ...copies,
  nodes: ['n2', 'n5'],
  messages: { hide: ['down', 'gossip', 'new owner', 'vote?', 'write'] },
};
const pair = sequence(
  ['n2', 'n5'],
  ['down', 'gossip', 'new owner', 'vote?', 'vote', 'ok', 'read', 'redirect'],
);

export const redisNeither: LessonDefinition = {
  claims: ['D5', 'C1', 'C6r', 'PP1', 'IM2'],
  script: {
    seed: 1,
    system: 'redis-cluster',
    nodes: 6,
    groups: { A: ['n2', 'n4'], B: ['n1', 'n3', 'n5', 'n6'] },
    until: 78000,
    steps: [
      { at: 5000, do: 'write', node: 'n2', key: 'colour', value: 'grey' },
      { at: 7000, do: 'read', node: 'n1', key: 'colour' },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      { at: 13000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 38000, do: 'write', node: 'n2', key: 'colour', value: 'orange' },
      { at: 46000, do: 'read', node: 'n3', key: 'colour' },
      { at: 53000, do: 'heal' },
      { at: 76000, do: 'read', node: 'n4', key: 'colour' },
      { at: 76000, do: 'read', node: 'n5', key: 'colour' },
      { at: 76000, do: 'read', node: 'n6', key: 'colour' },
    ],
  },
  runs: {
    cp: { system: 'etcd' },
    ap: { system: 'vector-clock' },
    impatient: {
      knobs: { nodeTimeout: 3000 },
      until: 31000,
      steps: [
        { at: 5000, do: 'write', node: 'n2', key: 'colour', value: 'grey' },
        { at: 8000, do: 'cut', between: ['A', 'B'] },
        { at: 9000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
        { at: 20000, do: 'heal' },
        { at: 30000, do: 'read', node: 'n5', key: 'colour' },
      ],
    },
  },
  view: {
    ...masters,
    places: { n2: [50, 20], n5: [48, 20], n1: [24, 84], n3: [74, 84] },
  },
  slides: [
    {
      kind: 'scene',
      id: 'write',
      from: 5000,
      until: 7000,
      view: pair,
      when: { held: 'colour', is: 'grey' },
    },
    {
      kind: 'scene',
      id: 'masters',
      until: 8000,
      // The client's read would look as if n1 had forwarded it.
      view: { ...masters, requests: 0, messages: { hide: ['all'] } },
      focus: ['n2'],
      when: { ops: { kind: 'read' }, are: { got: 'grey' } },
    },
    { kind: 'question', preview: [8000, 13000, 38000] },
    { kind: 'scene', id: 'early', until: 15000, when: accepted('blue') },
    {
      kind: 'scene',
      id: 'election',
      until: 38000,
      view: { ...masters, messages: { hide: ['down', 'gossip', 'new owner', 'vote?'] } },
    },
    { kind: 'scene', id: 'late', until: 46000, when: { ops: { value: 'orange' }, are: { class: 'fail' } } },
    {
      kind: 'scene',
      id: 'failover',
      until: 53000,
      focus: ['n2', 'n5'],
      when: { ops: { kind: 'read' }, last: { got: 'grey' } },
    },
    {
      kind: 'scene',
      id: 'heal',
      until: 78000,
      focus: ['n2'],
      view: { ...pair, requests: 0 },
      when: { held: 'colour', is: 'grey' },
    },
    { kind: 'result', picture: { from: 13000, until: 76000, view: afterHeal, focus: ['n2', 'n5'] } },
    {
      kind: 'term',
      id: 'asynchronous',
      picture: {
        from: 13000,
        until: 15000,
        view: pair,
      },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['cp', 'ap', 'main'],
      tableOnly: true,
      checks: [
        { id: 'available', when: { all: [accepted('blue'), accepted('orange')] } },
        { id: 'consistent', when: { verdict: 'linearizable' } },
        { id: 'durable', when: { not: blueIsLost } },
      ],
      when: { all: [blueIsLost, refused('orange'), { verdict: 'linearizable', is: 'violated' }] },
    },
  ],
  choices: [
    { all: [refused('blue'), refused('orange')] },
    { all: [accepted('blue'), accepted('orange')] },
    { all: [blueIsLost, refused('orange')] },
    { all: [accepted('blue'), { not: blueIsLost }, refused('orange')] },
  ],
  expected: 2,
  apply: {
    expected: 1,
    about: { run: 'impatient', at: 8000 },
    preview: [8000, 9000],
    answer: {
      id: 'still-lost',
      run: 'impatient',
      from: 8000,
      until: 30000,
      view: pair,
      when: blueIsLost,
    },
  },
};
