import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const accepted = (value: string): Fact => ({ ops: { value }, are: { class: 'ok' } });
const refused = (value: string): Fact => ({ ops: { value, class: 'ok' }, count: 0 });
const blueIsLost: Fact = { ops: { value: 'blue', class: 'ok', lost: true }, count: 1 };

export const redisNeither: LessonFacts = {
  id: '16-redis-neither',
  minutes: 9,
  claims: ['D5', 'C1', 'C6r', 'PP1', 'IM2'],
  script: {
    seed: 1,
    system: 'redis-cluster',
    nodes: 6,
    groups: { A: ['n2', 'n4'], B: ['n1', 'n3', 'n5', 'n6'] },
    until: 78000,
    steps: [
      { at: 5000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
      { at: 13000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
      { at: 38000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      { at: 46000, do: 'read', node: 'n3', key: 'colour' },
      { at: 53000, do: 'heal' },
      { at: 76000, do: 'read', node: 'n5', key: 'colour' },
      { at: 76000, do: 'read', node: 'n6', key: 'colour' },
    ],
  },
  runs: { cp: { system: 'etcd' }, ap: { system: 'vector-clock' } },
  view: { kind: 'copies', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'write', until: 7000, focus: ['n2', 'n5'], when: { held: 'colour', is: 'red' } },
    { kind: 'scene', id: 'rules', until: 8000, focus: ['n2', 'n5'] },
    { kind: 'question', preview: [8000, 13000, 38000] },
    { kind: 'scene', id: 'partition', until: 13000, focus: ['n2', 'n5'] },
    { kind: 'scene', id: 'early', until: 15000, when: accepted('blue') },
    { kind: 'scene', id: 'late', until: 46000, when: refused('green') },
    {
      kind: 'scene',
      id: 'failover',
      until: 53000,
      focus: ['n3', 'n5'],
      when: { ops: { kind: 'read' }, last: { got: 'red' } },
    },
    { kind: 'scene', id: 'heal', until: 78000, focus: ['n2'], when: { held: 'colour', is: 'red' } },
    { kind: 'result', view: { kind: 'copies', keys: ['colour'], nodes: ['n2', 'n4', 'n5'] } },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['cp', 'ap', 'main'],
      view: { kind: 'copies', keys: ['colour'], nodes: ['n2', 'n4'] },
      checks: [
        { id: 'available', when: { all: [accepted('blue'), accepted('green')] } },
        { id: 'durable', when: { not: blueIsLost } },
      ],
      when: { all: [blueIsLost, refused('green')] },
    },
  ],
  choices: [
    { all: [refused('blue'), refused('green')] },
    { all: [accepted('blue'), accepted('green')] },
    { all: [blueIsLost, refused('green')] },
    { all: [accepted('blue'), { not: blueIsLost }, refused('green')] },
  ],
  expected: 2,
  apply: { expected: 1 },
};
