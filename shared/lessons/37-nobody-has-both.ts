import type { View } from '../scene/view.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const key = 'colour';
const copies: View = {
  kind: 'copies',
  keys: [key],
  places: { n1: [15, 38], n2: [85, 38] },
  messages: { hide: ['abort'] },
};

const consistent: Fact = { verdict: 'linearizable' };
const available: Fact = { ops: {}, are: { class: 'ok' } };
const onlyConsistent: Fact = { all: [consistent, { not: available }] };

export const nobodyHasBoth: LessonFacts = {
  id: '37-nobody-has-both',
  claims: ['D1', 'D3', 'D6'],
  script: {
    seed: 1,
    system: 'primary-replica',
    knobs: { mode: 'synchronous' },
    nodes: 2,
    until: 10000,
    steps: [
      { at: 3000, do: 'write', node: 'n1', key, value: 'orange' },
      { at: 4000, do: 'read', node: 'n2', key },
      { at: 6000, do: 'cut', between: ['n1', 'n2'] },
      { at: 7000, do: 'write', node: 'n1', key, value: 'blue' },
      { at: 9000, do: 'read', node: 'n2', key },
    ],
  },
  view: copies,
  slides: [
    {
      kind: 'scene',
      id: 'available',
      until: 6000,
      view: { kind: 'availability', messages: { hide: ['all'] } },
    },
    { kind: 'recap', id: 'consistent', from: 0, until: 5000, view: { kind: 'timeline', singleCopy: true } },
    { kind: 'exercise', id: 'decide', task: { kind: 'worlds', values: ['orange', 'blue'] } },
    { kind: 'reveal', id: 'two-worlds' },
    { kind: 'reveal', id: 'orange', show: 'orange' },
    { kind: 'reveal', id: 'blue', show: 'blue' },
    { kind: 'reveal', id: 'error', show: 'error' },
    { kind: 'reveal', id: 'wait', show: 'wait' },
    { kind: 'question', preview: [6000, 7000, 9000] },
    { kind: 'scene', id: 'careful', until: 10000, when: onlyConsistent },
    { kind: 'result', picture: { from: 0, view: { kind: 'timeline' } } },
  ],
  choices: [{ all: [consistent, available] }, onlyConsistent, { all: [{ not: consistent }, available] }],
  expected: 1,
};
