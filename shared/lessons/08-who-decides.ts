import type { View } from '#shared/scene/view.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

import type { RunPredicate } from '#shared/teaching/grading/fact.ts';

const readsBoth: RunPredicate = {
  all: [
    { ops: { kind: 'read' }, last: { values: 2 } },
    { held: 'colour', distinct: 2 },
  ],
};
// Nobody waits for the acknowledgements.
const siblings: View = { kind: 'siblings', keys: ['colour'], messages: { hide: ['ok'] } };

const conflict: LessonDefinition['script']['steps'] = [
  { at: 3000, do: 'write', node: 'n1', key: 'colour', value: 'grey' },
  { at: 6000, do: 'cut', between: ['A', 'B'] },
  { at: 8000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
  { at: 11000, do: 'write', node: 'n2', key: 'colour', value: 'purple' },
  { at: 14000, do: 'write', node: 'n3', key: 'colour', value: 'orange' },
  // Just before the nodes retry, so that each value crosses once.
  { at: 16990, do: 'heal' },
  { at: 22000, do: 'read', node: 'n3', key: 'colour' },
];

export const whoDecides: LessonDefinition = {
  claims: ['A4', 'A5', 'Q3'],
  script: {
    seed: 1,
    system: 'vector-clock',
    nodes: 3,
    groups: { A: ['n1', 'n2'], B: ['n3'] },
    until: 23000,
    steps: conflict,
  },
  runs: {
    resolved: {
      until: 28000,
      steps: [...conflict, { at: 24000, do: 'write', node: 'n3', key: 'colour', value: 'purple' }],
    },
    counters: {
      nodes: 2,
      groups: { A: ['n1'], B: ['n2'] },
      until: 8400,
      steps: [
        { at: 1000, do: 'write', node: 'n1', key: 'colour', value: 'grey' },
        { at: 2000, do: 'write', node: 'n2', key: 'colour', value: 'blue' },
        { at: 3000, do: 'cut', between: ['A', 'B'] },
        { at: 4000, do: 'write', node: 'n1', key: 'colour', value: 'purple' },
        { at: 5000, do: 'write', node: 'n1', key: 'colour', value: 'X' },
        { at: 6000, do: 'write', node: 'n2', key: 'colour', value: 'Y' },
        // Just before the nodes retry, so that each value crosses once.
        { at: 7990, do: 'heal' },
      ],
    },
  },
  view: siblings,
  slides: [
    { kind: 'scene', id: 'grey', until: 6000, when: { held: 'colour', is: 'grey' } },
    { kind: 'question', preview: [6000, 8000, 11000, 14000] },
    { kind: 'scene', id: 'blue', until: 11000, when: { ops: { value: 'blue' }, are: { class: 'ok' } } },
    {
      kind: 'scene',
      id: 'purple',
      until: 14000,
      when: {
        all: [
          { ops: { value: 'purple' }, are: { class: 'ok' } },
          { held: 'colour', distinct: 2 },
        ],
      },
    },
    {
      kind: 'scene',
      id: 'orange',
      until: 16990,
      view: { ...siblings, messages: { hide: ['all'] } },
      when: { ops: { value: 'orange' }, are: { class: 'ok' } },
    },
    { kind: 'scene', id: 'heal', until: 17400, when: { held: 'colour', distinct: 2 } },
    { kind: 'scene', id: 'read', from: 22000, until: 23000, when: readsBoth },
    { kind: 'result', picture: { until: 17400, from: 11000, view: sequence(['n2', 'n3'], ['ok']) } },
    {
      kind: 'term',
      id: 'vector-clock',
      picture: {
        from: 17400,
        until: 20000,
        view: { ...siblings, messages: { hide: ['all'] } },
      },
    },
    {
      kind: 'scene',
      id: 'resolve',
      run: 'resolved',
      from: 24000,
      until: 28000,
      focus: ['n3'],
      view: sequence(['n2', 'n3'], ['ok']),
      when: { held: 'colour', is: 'purple' },
    },
  ],
  choices: [
    { ops: { kind: 'read', values: 2 } },
    { ops: { kind: 'read', got: 'purple' } },
    { ops: { kind: 'read', got: 'orange' } },
    { ops: { kind: 'read', values: 3 } },
  ],
  expected: 0,
  also: { all: [readsBoth, { held: 'colour', is: 'purple', run: 'resolved' }] },
  apply: {
    expected: 2,
    about: { run: 'counters', at: 7500 },
    preview: [],
    answer: { id: 'concurrent', run: 'counters', from: 7990, when: { held: 'colour', distinct: 2 } },
  },
};
