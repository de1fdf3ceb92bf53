import type { View } from '../scene/view.ts';
import { attackScript, READ_AT } from '../teaching/exercises/quorum-script.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const key = 'colour';
const values: [string, string] = ['orange', 'blue'];
const copies: View = { kind: 'copies', keys: [key] };
const quorum: View = { kind: 'quorum', keys: [key] };
const sets: View = { ...copies, sets: true };
const readInB = (got: string): Fact => ({ ops: { at: 'n5', kind: 'read' }, are: { got } });
const readFails: Fact = { ops: { at: 'n5', kind: 'read' }, are: { class: 'fail' } };

const majorities = attackScript({ written: ['n1', 'n2', 'n3'], read: ['n5', 'n4', 'n3'] }, values);

export const quorumsByHand: LessonFacts = {
  id: '34-quorums-by-hand',
  claims: ['QF'],
  script: {
    ...majorities,
    groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5'] },
    until: 5000,
    steps: [
      { at: 50, do: 'read', node: 'n3', key },
      { at: 300, do: 'write', node: 'n2', key, value: 'orange' },
      { at: 500, do: 'read', node: 'n4', key },
      { at: 1000, do: 'cut', between: ['A', 'B'] },
      { at: 2000, do: 'write', node: 'n1', key, value: 'blue' },
      { at: 4000, do: 'read', node: 'n5', key },
    ],
  },
  runs: {
    small: { ...attackScript({ written: ['n1', 'n2'], read: ['n5', 'n4'] }, values), groups: {} },
    // The partition ends once the read has its replies, so that the picture has no line through the write's copies.
    overlap: { ...majorities, groups: {}, steps: [...majorities.steps, { at: READ_AT + 60, do: 'heal' }] },
  },
  view: copies,
  slides: [
    {
      kind: 'scene',
      id: 'copies',
      from: 300,
      until: 1000,
      view: { ...quorum, messages: { hide: ['read', 'value', 'nothing', 'ok'] } },
    },
    {
      kind: 'exercise',
      id: 'design',
      task: { kind: 'quorum-design', values },
      about: { run: 'small', at: 190 },
      preview: [],
    },
    { kind: 'reveal', id: 'designs' },
    {
      kind: 'exercise',
      id: 'attack',
      task: { kind: 'quorum-attack', design: 'design', values },
      about: { run: 'small', at: READ_AT },
      preview: [],
      view: { ...sets, places: { n1: [15, 25], n2: [15, 75], n3: [58, 50], n4: [85, 75], n5: [85, 25] } },
    },
    { kind: 'reveal', id: 'attacks' },
    { kind: 'reveal', id: 'one-read', show: 'read' },
    { kind: 'reveal', id: 'rule', show: 'all' },
    { kind: 'question', preview: [1000, 2000, 4000] },
    {
      kind: 'scene',
      id: 'cost',
      until: 5000,
      view: quorum,
      when: { all: [{ ops: { at: 'A' }, are: { class: 'ok' } }, readFails] },
    },
    { kind: 'result', picture: { from: 2000, view: { ...quorum, messages: { hide: ['all'] } } } },
  ],
  choices: [readInB('orange'), readInB('blue'), readFails],
  expected: 2,
  also: { ops: { kind: 'read' }, are: { got: 'blue' }, run: 'overlap' },
  summary: {
    run: 'overlap',
    from: READ_AT,
    until: READ_AT + 61,
    view: {
      ...sets,
      messages: { hide: ['read', 'repair'] },
      places: { n1: [12, 25], n2: [12, 75], n3: [42, 70], n4: [76, 80], n5: [72, 28] },
    },
  },
};
