import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const readsBoth: Fact = {
  all: [
    { ops: { kind: 'read' }, last: { values: 2 } },
    { held: 'colour', distinct: 2 },
  ],
};

const conflict: LessonFacts['script']['steps'] = [
  { at: 3000, do: 'write', node: 'n3', key: 'colour', value: 'red' },
  { at: 6000, do: 'cut', between: ['A', 'B'] },
  { at: 8000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
  { at: 11000, do: 'write', node: 'n2', key: 'colour', value: 'gold' },
  { at: 14000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
  { at: 17000, do: 'heal' },
  { at: 22000, do: 'read', node: 'n5', key: 'colour' },
];

export const whoDecides: LessonFacts = {
  id: '08-who-decides',
  minutes: 7,
  claims: ['A4', 'A5', 'Q3'],
  script: {
    seed: 1,
    system: 'vector-clock',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 23000,
    steps: conflict,
  },
  runs: {
    resolved: {
      until: 28000,
      steps: [...conflict, { at: 24000, do: 'write', node: 'n5', key: 'colour', value: 'gold' }],
    },
  },
  view: { kind: 'siblings', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'cluster', until: 3000 },
    { kind: 'scene', id: 'red', until: 6000 },
    { kind: 'question', preview: [6000, 8000, 11000, 14000] },
    { kind: 'scene', id: 'blue', until: 11000, when: { ops: { value: 'blue' }, are: { class: 'ok' } } },
    {
      kind: 'scene',
      id: 'gold',
      until: 14000,
      when: {
        all: [
          { ops: { value: 'gold' }, are: { class: 'ok' } },
          { held: 'colour', distinct: 2 },
        ],
      },
    },
    { kind: 'scene', id: 'green', until: 17000, when: { ops: { value: 'green' }, are: { class: 'ok' } } },
    { kind: 'scene', id: 'heal', until: 22000, when: { held: 'colour', distinct: 2 } },
    { kind: 'scene', id: 'read', until: 23000, when: readsBoth },
    { kind: 'result' },
    { kind: 'scene', id: 'choose', run: 'resolved', from: 22000, until: 24000 },
    {
      kind: 'scene',
      id: 'resolve',
      run: 'resolved',
      until: 28000,
      focus: ['n5'],
      when: { held: 'colour', is: 'gold' },
    },
  ],
  choices: [
    { ops: { kind: 'read', values: 2 } },
    { ops: { kind: 'read', got: 'gold' } },
    { ops: { kind: 'read', got: 'green' } },
    { ops: { kind: 'read', values: 3 } },
  ],
  expected: 0,
  also: { all: [readsBoth, { held: 'colour', is: 'gold', run: 'resolved' }] },
  apply: { expected: 2 },
};
