import type { View } from '#shared/scene/view.ts';
import type { Script } from '#shared/simulate/script.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { slideId, type SlideSpec } from '#shared/teaching/slide-spec.ts';
import { sequence } from './views.ts';

type Step = Script['steps'][number];

const key = 'colour';
const write = (at: number, node: string, value: string): Step => ({ at, do: 'write', node, key, value });
const read = (at: number, node: string, options = {}): Step => ({ at, do: 'read', node, key, options });
const readOwnCopy = (at: number, node: string): Step => read(at, node, { consistency: 'ONE' });
const slow = (from: string, to: string, delay: number): Step => ({ at: 7000, do: 'link', from, to, delay });
const orange = write(4000, 'n3', 'orange');

/** Ben reads the new value while it is still on its way to Cleo. */
const slowWrite = [orange, slow('n1', 'n3', 900), write(8000, 'n1', 'blue'), readOwnCopy(8200, 'n2')];

const lastRead = (at: string, got: string): RunPredicate => ({ ops: { kind: 'read', at }, last: { got } });
const orangeFits: RunPredicate = { verdict: 'linearizable' };
const blueFits: RunPredicate = { verdict: 'linearizable', run: 'careful' };
const timeline: View = { kind: 'timeline', nodes: ['n1', 'n2', 'n3'], singleCopy: true };

const puzzle = (id: string, run = id): SlideSpec[] => [
  { kind: 'exercise', id, task: { kind: 'moments', run } },
  { kind: 'reveal', id: `${id}-answer` },
];

export const couldOneCopy: LessonDefinition = {
  claims: ['D2'],
  script: {
    seed: 1,
    system: 'cassandra',
    knobs: { consistency: 'ALL' },
    nodes: 3,
    until: 10000,
    steps: [...slowWrite, readOwnCopy(8500, 'n3')],
  },
  runs: {
    example: { steps: [orange, read(5000, 'n2'), write(6000, 'n1', 'blue'), read(7000, 'n3')] },
    overlap: {
      steps: [
        orange,
        slow('n1', 'n2', 400),
        slow('n1', 'n3', 900),
        write(8000, 'n1', 'blue'),
        readOwnCopy(8200, 'n3'),
        readOwnCopy(8600, 'n2'),
      ],
    },
    stale: {
      knobs: { consistency: 'ONE' },
      steps: [orange, slow('n1', 'n3', 900), write(8000, 'n1', 'blue'), read(8500, 'n3')],
    },
    careful: { until: 12000, steps: [...slowWrite, read(8500, 'n3')] },
  },
  view: { kind: 'copies', keys: [key] },
  slides: [
    {
      kind: 'scene',
      id: 'orange',
      until: 7000,
      view: { kind: 'quorum', keys: [key] },
      when: { held: key, is: 'orange' },
    },
    { kind: 'recap', id: 'rule', run: 'example', view: timeline, when: { verdict: 'linearizable' } },
    ...puzzle('overlap'),
    ...puzzle('stale'),
    { kind: 'scene', id: 'blue', until: 8500, when: lastRead('n2', 'blue') },
    { kind: 'question', preview: [8500], view: timeline },
    {
      kind: 'scene',
      id: 'second-read',
      from: 8000,
      until: 10000,
      view: sequence(['n1', 'n2', 'n3'], ['ok']),
      when: lastRead('n3', 'orange'),
    },
    { kind: 'result', picture: { from: 0, view: timeline } },
    {
      kind: 'recap',
      id: 'careful',
      run: 'careful',
      from: 8000,
      view: { ...timeline, from: 8000, singleCopy: false },
      when: lastRead('n3', 'blue'),
    },
  ],
  choices: [
    { all: [orangeFits, blueFits] },
    { all: [{ not: orangeFits }, blueFits] },
    { all: [orangeFits, { not: blueFits }] },
  ],
  expected: 1,
  also: {
    all: [
      { verdict: 'sequential' },
      { verdict: 'linearizable', run: 'overlap' },
      { mishap: 'stale read', run: 'stale' },
      { ops: { kind: 'read' }, are: { got: 'blue' }, run: 'careful' },
    ],
  },
};

/** In class, the puzzle that has no solution is the students' own history, in place of a prepared stale read. */
export function withOwnPuzzle(slides: readonly SlideSpec[]): SlideSpec[] {
  return slides
    .filter((spec) => !slideId(spec).startsWith('stale'))
    .flatMap((spec) => (spec.kind === 'result' ? [...puzzle('own', 'main'), spec] : [spec]));
}
