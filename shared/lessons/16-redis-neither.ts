import type { View } from '../scene/view.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';
import { sequence } from './views.ts';

const accepted = (value: string): Fact => ({ ops: { value }, are: { class: 'ok' } });
const refused = (value: string): Fact => ({ ops: { value, class: 'ok' }, count: 0 });
const blueIsLost: Fact = { ops: { value: 'blue', class: 'ok', lost: true }, count: 1 };
const copies: View = { kind: 'copies', keys: ['colour'] };
const without = (...hide: string[]): View => ({ ...copies, messages: { hide } });
const inOrder: View = { kind: 'timeline', keys: ['colour'], nodes: ['n2', 'n4', 'n5', 'n6'], from: 8000 };

export const redisNeither: LessonFacts = {
  id: '16-redis-neither',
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
      { at: 38000, do: 'write', node: 'n4', key: 'colour', value: 'orange' },
      { at: 46000, do: 'read', node: 'n3', key: 'colour' },
      { at: 53000, do: 'heal' },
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
    ...copies,
    places: { n2: [55, 20], n4: [55, 82], n5: [38, 20], n1: [22, 82], n3: [65, 82], n6: [85, 20] },
  },
  slides: [
    {
      kind: 'scene',
      id: 'write',
      from: 5000,
      until: 7000,
      view: sequence(['n2', 'n5'], ['gossip', 'ok']),
      when: { held: 'colour', is: 'grey' },
    },
    { kind: 'scene', id: 'masters', until: 8000, when: { ops: { kind: 'read' }, are: { got: 'grey' } } },
    {
      kind: 'question',
      preview: [8000, 13000, 38000],
      view: { ...copies, nodes: ['n1', 'n2', 'n3', 'n4', 'n5'] },
    },
    { kind: 'scene', id: 'early', until: 15000, when: accepted('blue') },
    { kind: 'scene', id: 'election', until: 38000, view: without('down', 'gossip', 'new owner', 'vote?') },
    { kind: 'scene', id: 'late', until: 46000, when: { ops: { value: 'orange' }, are: { class: 'fail' } } },
    { kind: 'scene', id: 'failover', until: 53000, when: { ops: { kind: 'read' }, last: { got: 'grey' } } },
    {
      kind: 'scene',
      id: 'heal',
      until: 78000,
      focus: ['n2'],
      view: sequence(['n2', 'n5'], ['down', 'gossip', 'new owner', 'ok']),
      when: { held: 'colour', is: 'grey' },
    },
    { kind: 'result', picture: { view: { ...inOrder, nodes: ['n2', 'n4', 'n5'] } } },
    {
      kind: 'term',
      id: 'asynchronous',
      picture: {
        until: 76000,
        view: sequence(['n2', 'n5'], ['down', 'gossip', 'new owner', 'vote?', 'vote', 'ok']),
      },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['cp', 'ap', 'main'],
      tableOnly: true,
      checks: [
        { id: 'available', when: { all: [accepted('blue'), accepted('orange')] } },
        { id: 'durable', when: { not: blueIsLost } },
      ],
      when: { all: [blueIsLost, refused('orange')] },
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
      view: { ...inOrder, nodes: ['n2', 'n5'] },
      when: blueIsLost,
    },
  },
};
