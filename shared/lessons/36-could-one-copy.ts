import type { View } from '../scene/view.ts';
import type { Script } from '../simulate/script.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';
import type { SlideSpec } from '../teaching/slide-spec.ts';

type Step = Script['steps'][number];

const key = 'colour';
const write = (at: number, node: string, value: string): Step => ({ at, do: 'write', node, key, value });
const read = (at: number, node: string, options = {}): Step => ({ at, do: 'read', node, key, options });
const readOwnCopy = (at: number, node: string): Step => read(at, node, { consistency: 'ONE' });
const slow = (from: string, to: string, delay: number): Step => ({ at: 7000, do: 'link', from, to, delay });
const red = write(4000, 'n3', 'red');

/** The replica at n3 hears nothing, while its client still reaches the primary. */
const withLaggingReplica = (...steps: Step[]): Partial<Script> => ({
  system: 'primary-replica',
  knobs: { mode: 'asynchronous' },
  steps: [{ at: 7000, do: 'cut', between: [['n1', 'n2'], 'n3'], traffic: 'replicas' }, ...steps],
});

const lastRead = (at: string, got: string): Fact => ({ ops: { kind: 'read', at }, last: { got } });
const onlyLinearizabilityFails: Fact = {
  all: [
    { verdict: 'read-your-writes' },
    { verdict: 'monotonic-reads' },
    { verdict: 'linearizable', is: 'violated' },
  ],
};
const timeline: View = { kind: 'timeline', nodes: ['n1', 'n2', 'n3'], singleCopy: true };
const twoLanes: View = { ...timeline, nodes: ['n1', 'n3'] };

const puzzle = (id: string, run: string): SlideSpec[] => [
  { kind: 'exercise', id, task: { kind: 'moments', run } },
  { kind: 'reveal', id: `${id}-answer` },
];

export const couldOneCopy: LessonFacts = {
  id: '36-could-one-copy',
  claims: ['D2'],
  script: {
    seed: 1,
    system: 'cassandra',
    knobs: { consistency: 'ALL' },
    nodes: 3,
    until: 10000,
    steps: [
      red,
      readOwnCopy(5000, 'n2'),
      slow('n1', 'n3', 900),
      write(8000, 'n1', 'green'),
      readOwnCopy(8200, 'n2'),
      readOwnCopy(8500, 'n3'),
    ],
  },
  runs: {
    example: { steps: [red, read(5000, 'n2'), write(6000, 'n1', 'green'), read(7000, 'n3')] },
    overlap: {
      steps: [
        red,
        slow('n1', 'n2', 400),
        slow('n1', 'n3', 900),
        write(8000, 'n1', 'green'),
        readOwnCopy(8200, 'n3'),
        readOwnCopy(8600, 'n2'),
      ],
    },
    nested: {
      steps: [
        red,
        slow('n1', 'n3', 900),
        slow('n2', 'n3', 250),
        write(8000, 'n1', 'green'),
        read(8150, 'n2'),
        readOwnCopy(8300, 'n3'),
      ],
    },
    forgotten: withLaggingReplica(write(8000, 'n3', 'green'), read(8500, 'n3'), read(9000, 'n3')),
    backwards: withLaggingReplica(
      red,
      read(5000, 'n3'),
      write(8000, 'n1', 'green'),
      read(8500, 'n3', { from: 'primary' }),
      read(9000, 'n3'),
    ),
    phoned: withLaggingReplica(red, read(5000, 'n3'), write(8000, 'n1', 'green'), read(9000, 'n3')),
  },
  view: { kind: 'copies', keys: [key] },
  slides: [
    { kind: 'scene', id: 'red', until: 7000, when: { held: key, is: 'red' } },
    { kind: 'recap', id: 'rule', run: 'example', view: timeline, when: { verdict: 'linearizable' } },
    ...puzzle('overlap', 'overlap'),
    ...puzzle('nested', 'nested'),
    { kind: 'scene', id: 'green', until: 8500, when: lastRead('n2', 'green') },
    { kind: 'question', preview: [8500], view: timeline },
    { kind: 'scene', id: 'second-read', from: 8000, until: 8800, when: lastRead('n3', 'red') },
    { kind: 'scene', id: 'confirmed', until: 10000, when: { held: key, is: 'green' } },
    { kind: 'result', votesOnly: true },
    ...puzzle('ours', 'main'),
    { kind: 'term', id: 'linearizability' },
    {
      kind: 'recap',
      id: 'own-writes',
      run: 'forgotten',
      view: twoLanes,
      when: { verdict: 'read-your-writes', is: 'violated' },
    },
    {
      kind: 'recap',
      id: 'monotonic',
      run: 'backwards',
      view: twoLanes,
      when: { verdict: 'monotonic-reads', is: 'violated' },
    },
    {
      kind: 'compare',
      id: 'guarantees',
      runs: ['forgotten', 'backwards', 'main'],
      tableOnly: true,
      checks: [
        { id: 'own-writes', when: { verdict: 'read-your-writes' } },
        { id: 'monotonic', when: { verdict: 'monotonic-reads' } },
        { id: 'linearizable', when: { verdict: 'linearizable' } },
      ],
      when: onlyLinearizabilityFails,
    },
  ],
  choices: [lastRead('n3', 'green'), lastRead('n3', 'red'), { ops: { at: 'n3', class: 'ok' }, count: 0 }],
  expected: 1,
  also: {
    all: [
      { verdict: 'sequential' },
      { verdict: 'linearizable', run: 'overlap' },
      { verdict: 'linearizable', run: 'nested' },
    ],
  },
  apply: {
    expected: 2,
    about: { run: 'phoned', at: 10000 },
    preview: [],
    view: twoLanes,
    recap: {
      id: 'phone-call',
      run: 'phoned',
      view: twoLanes,
      when: onlyLinearizabilityFails,
    },
  },
  summary: { run: 'example', view: timeline },
};
