import type { View } from '../scene/view.ts';
import type { Script } from '../simulate/script.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const key = 'colour';
const requests: Script['steps'] = [
  { at: 3000, do: 'write', node: 'n1', key, value: 'red' },
  { at: 4000, do: 'read', node: 'n2', key },
  { at: 7000, do: 'write', node: 'n1', key, value: 'green' },
  { at: 9000, do: 'read', node: 'n2', key },
];
const copies: View = { kind: 'copies', keys: [key], places: {} };
const synchronous = { system: 'primary-replica', knobs: { mode: 'synchronous' } };

const consistent = (run = 'main'): Fact => ({ verdict: 'linearizable', run });
const available = (run = 'main'): Fact => ({ ops: {}, are: { class: 'ok' }, run });
const onlyConsistent = (run?: string): Fact => ({ all: [consistent(run), { not: available(run) }] });
const onlyAvailable = (run?: string): Fact => ({ all: [{ not: consistent(run) }, available(run)] });
const both = (run?: string): Fact => ({ all: [consistent(run), available(run)] });

export const nobodyHasBoth: LessonFacts = {
  id: '37-nobody-has-both',
  claims: ['D1', 'D3', 'D6'],
  script: {
    seed: 1,
    system: 'last-write-wins',
    nodes: 2,
    until: 10000,
    steps: [...requests, { at: 6000, do: 'cut', between: ['n1', 'n2'] }],
  },
  runs: {
    careful: synchronous,
    healthy: { ...synchronous, steps: requests },
    majority: {
      system: 'etcd',
      nodes: 3,
      groups: { A: ['n1', 'n2'], B: ['n3'] },
      until: 24000,
      steps: [
        { at: 4000, do: 'lead', node: 'n1' },
        { at: 6000, do: 'write', node: 'n1', key, value: 'red' },
        { at: 8000, do: 'cut', between: ['A', 'B'] },
        { at: 8100, do: 'write', node: 'n1', key, value: 'green' },
        { at: 8400, do: 'read', node: 'n2', key },
        { at: 8400, do: 'read', node: 'n3', key },
      ],
    },
  },
  view: { ...copies, places: { n1: [15, 38], n2: [85, 38] }, messages: { hide: ['abort'] } },
  slides: [
    { kind: 'scene', id: 'available', until: 4000 },
    { kind: 'scene', id: 'consistent', until: 6000 },
    { kind: 'scene', id: 'partition', until: 7000 },
    { kind: 'exercise', id: 'decide', task: { kind: 'worlds' } },
    { kind: 'reveal', id: 'two-worlds' },
    { kind: 'reveal', id: 'red', show: 'red' },
    { kind: 'reveal', id: 'green', show: 'green' },
    { kind: 'reveal', id: 'error', show: 'error' },
    { kind: 'reveal', id: 'wait', show: 'wait' },
    { kind: 'question', about: { run: 'careful', at: 7000 }, preview: [7000, 9000] },
    { kind: 'scene', id: 'ours', until: 10000, when: onlyAvailable() },
    { kind: 'scene', id: 'careful', run: 'careful', from: 7000, until: 10000, when: onlyConsistent() },
    { kind: 'result', votesOnly: true },
    { kind: 'term', id: 'theorem' },
    { kind: 'recap', id: 'healthy', run: 'healthy', from: 7000, when: both() },
  ],
  choices: [both('careful'), onlyConsistent('careful'), onlyAvailable('careful')],
  expected: 1,
  apply: {
    expected: 1,
    about: { run: 'majority', at: 8100 },
    preview: [8100, 8400],
    view: copies,
    recap: {
      id: 'minority',
      run: 'majority',
      from: 8100,
      view: { ...copies, messages: { hide: ['vote?', 'heartbeat', 'leader?'] } },
      when: { all: [onlyConsistent(), { ops: { at: 'A' }, are: { class: 'ok' } }] },
    },
  },
  summary: { from: 7000 },
};
