import type { View } from '#shared/scene/view.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

import type { RunPredicate } from '#shared/teaching/grading/fact.ts';

const ONE = { consistency: 'ONE' };
const isolatedReads = { phase: 'during', at: 'A', kind: 'read' } as const;
const readsGreyThen = (last: { got: string } | { class: 'fail' }): RunPredicate => ({
  all: [{ ops: { ...isolatedReads, got: 'grey' } }, { ops: isolatedReads, last }],
});
const quorum: View = { kind: 'quorum', keys: ['colour'] };
const overlapping: View = { ...quorum, sets: true };
/** n1 stands apart, so that the outline around the other four cannot take it in. */
const places: View['places'] = { n1: [32, 76], n2: [58, 26], n3: [82, 26], n4: [58, 76], n5: [82, 76] };

export const askOneOrTwo: LessonDefinition = {
  claims: ['QF', 'C4', 'D2', 'DP2'],
  script: {
    seed: 1,
    system: 'cassandra',
    // Hints are the subject of 28-cable-is-mended.
    knobs: { consistency: 'QUORUM', maxHintWindow: 0 },
    nodes: 3,
    groups: { A: ['n1'], B: ['n2', 'n3'] },
    until: 19000,
    steps: [
      { at: 4000, do: 'write', node: 'n2', key: 'colour', value: 'grey' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 7000, do: 'write', node: 'n3', key: 'colour', value: 'orange' },
      { at: 9000, do: 'read', node: 'n1', key: 'colour', options: ONE },
      { at: 11000, do: 'read', node: 'n1', key: 'colour' },
    ],
  },
  runs: {
    overlap: {
      knobs: { consistency: 'QUORUM', maxHintWindow: 0, readRepair: 'NONE' },
      groups: {},
      until: 45000,
      steps: [
        { at: 4000, do: 'write', node: 'n2', key: 'colour', value: 'grey' },
        { at: 6000, do: 'crash', node: 'n1' },
        { at: 7000, do: 'write', node: 'n3', key: 'colour', value: 'orange' },
        { at: 10000, do: 'restart', node: 'n1' },
        { at: 44000, do: 'read', node: 'n1', key: 'colour' },
      ],
    },
    five: {
      system: 'dynamo',
      knobs: { n: 5, w: 4, r: 2, sloppy: false, hintedHandoff: false },
      nodes: 5,
      groups: {},
      until: 12000,
      steps: [
        { at: 2000, do: 'write', node: 'n2', key: 'colour', value: 'grey' },
        { at: 4000, do: 'crash', node: 'n1' },
        { at: 5000, do: 'write', node: 'n3', key: 'colour', value: 'orange' },
        { at: 8000, do: 'restart', node: 'n1' },
        { at: 11000, do: 'read', node: 'n1', key: 'colour' },
      ],
    },
  },
  view: overlapping,
  slides: [
    { kind: 'scene', id: 'grey', until: 6000, view: quorum },
    { kind: 'question', preview: [6000, 7000, 9000, 11000], view: { kind: 'copies', keys: ['colour'] } },
    {
      kind: 'scene',
      id: 'orange',
      until: 9000,
      when: {
        all: [
          { ops: { value: 'orange' }, are: { class: 'ok' } },
          { held: 'colour', distinct: 2 },
        ],
      },
    },
    {
      kind: 'scene',
      id: 'one',
      until: 11000,
      when: { ops: isolatedReads, last: { got: 'grey', stale: true } },
    },
    { kind: 'scene', id: 'two', until: 19000, when: { ops: isolatedReads, last: { class: 'fail' } } },
    { kind: 'result', picture: { view: sequence(['n1', 'n2', 'n3']) } },
    {
      kind: 'term',
      id: 'rule',
      picture: {
        run: 'overlap',
        from: 40000,
        view: { ...overlapping, kind: 'copies', messages: { hide: ['all'] } },
      },
    },
  ],
  choices: [
    { ops: isolatedReads, are: { got: 'orange' } },
    readsGreyThen({ got: 'orange' }),
    { ops: { ...isolatedReads, class: 'ok' }, count: 0 },
    readsGreyThen({ class: 'fail' }),
  ],
  expected: 3,
  also: { ops: { kind: 'read' }, are: { got: 'orange' }, run: 'overlap' },
  apply: {
    expected: 1,
    about: { run: 'five', at: 10000 },
    preview: [],
    view: { kind: 'copies', keys: ['colour'], sets: true, places },
    answer: {
      id: 'any-two',
      run: 'five',
      from: 11000,
      view: { ...overlapping, places, messages: { hide: ['all'] } },
      when: { ops: { kind: 'read' }, are: { got: 'orange' } },
    },
  },
};
