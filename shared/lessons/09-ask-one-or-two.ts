import type { View } from '../scene/view.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const ONE = { consistency: 'ONE' };
const isolatedReads = { phase: 'during', at: 'A', kind: 'read' } as const;
const readsRedThen = (last: { got: string } | { class: 'fail' }): Fact => ({
  all: [{ ops: { ...isolatedReads, got: 'red' } }, { ops: isolatedReads, last }],
});
const quorum: View = { kind: 'quorum', keys: ['colour'] };
const overlapping: View = { ...quorum, sets: true };

export const askOneOrTwo: LessonFacts = {
  id: '09-ask-one-or-two',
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
      { at: 4000, do: 'write', node: 'n2', key: 'colour', value: 'red' },
      { at: 5000, do: 'read', node: 'n1', key: 'colour' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 7000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
      { at: 9000, do: 'read', node: 'n1', key: 'colour', options: ONE },
      { at: 11000, do: 'read', node: 'n1', key: 'colour' },
      { at: 17000, do: 'read', node: 'n2', key: 'colour' },
    ],
  },
  runs: {
    overlap: {
      knobs: { consistency: 'QUORUM', maxHintWindow: 0, readRepair: 'NONE' },
      groups: {},
      until: 45000,
      steps: [
        { at: 4000, do: 'write', node: 'n2', key: 'colour', value: 'red' },
        { at: 6000, do: 'crash', node: 'n1' },
        { at: 7000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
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
        { at: 2000, do: 'write', node: 'n2', key: 'colour', value: 'red' },
        { at: 4000, do: 'crash', node: 'n1' },
        { at: 5000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
        { at: 8000, do: 'restart', node: 'n1' },
        { at: 11000, do: 'read', node: 'n1', key: 'colour' },
      ],
    },
  },
  view: overlapping,
  slides: [
    { kind: 'scene', id: 'red', until: 5000, view: quorum },
    { kind: 'scene', id: 'reads', until: 6000, view: quorum },
    { kind: 'question', preview: [6000, 7000, 9000, 11000], view: { kind: 'copies', keys: ['colour'] } },
    {
      kind: 'scene',
      id: 'green',
      until: 9000,
      when: {
        all: [
          { ops: { value: 'green' }, are: { class: 'ok' } },
          { held: 'colour', distinct: 2 },
        ],
      },
    },
    {
      kind: 'scene',
      id: 'one',
      until: 11000,
      when: { ops: isolatedReads, last: { got: 'red', stale: true } },
    },
    { kind: 'scene', id: 'two', until: 17000, when: { ops: isolatedReads, last: { class: 'fail' } } },
    {
      kind: 'scene',
      id: 'majority',
      until: 19000,
      when: { ops: { at: 'B', kind: 'read' }, are: { got: 'green' } },
    },
    { kind: 'result', votesOnly: true },
    {
      kind: 'scene',
      id: 'overlap',
      run: 'overlap',
      from: 40000,
      until: 45000,
      focus: ['n1'],
      view: { ...overlapping, messages: { hide: ['digest'] } },
      when: {
        all: [
          { ops: { kind: 'read' }, are: { got: 'green' } },
          { held: 'colour', distinct: 2 },
        ],
      },
    },
    { kind: 'term', id: 'rule' },
  ],
  choices: [
    { ops: isolatedReads, are: { got: 'green' } },
    readsRedThen({ got: 'green' }),
    { ops: { ...isolatedReads, class: 'ok' }, count: 0 },
    readsRedThen({ class: 'fail' }),
  ],
  expected: 3,
  also: { ops: { kind: 'read' }, are: { got: 'green' }, run: 'overlap' },
  apply: {
    expected: 1,
    about: { run: 'five', at: 10000 },
    preview: [],
    view: { kind: 'copies', keys: ['colour'], sets: true },
    recap: {
      id: 'any-two',
      run: 'five',
      from: 11000,
      view: { ...overlapping, messages: { hide: ['ok'] } },
      when: { ops: { kind: 'read' }, are: { got: 'green' } },
    },
  },
  summary: { run: 'overlap', from: 40000, view: { ...overlapping, messages: { hide: ['digest'] } } },
};
