import type { View } from '#shared/scene/view.ts';
import { attackScript, READ_AT, WRITE_AT } from '#shared/teaching/exercises/quorum-script.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { Lesson, LessonDefinition } from '#shared/teaching/lesson.ts';
import { couldOneCopy } from './36-could-one-copy.ts';

const key = 'colour';
const values: [string, string] = ['orange', 'blue'];
const copies: View = { kind: 'copies', keys: [key] };
const quorum: View = { kind: 'quorum', keys: [key] };
const sets: View = { ...copies, sets: true };
const writeWorks: RunPredicate = { ops: { value: 'blue' }, are: { class: 'ok' } };
const readWorks: RunPredicate = { ops: { at: 'n5', kind: 'read' }, are: { class: 'ok' } };
const onlyWriteWorks: RunPredicate = { all: [writeWorks, { not: readWorks }] };

const majorities = attackScript({ written: ['n1', 'n2', 'n3'], read: ['n5', 'n4', 'n3'] }, values);

export const quorumsByHand: LessonDefinition = {
  claims: ['QF'],
  script: {
    ...majorities,
    knobs: { ...majorities.knobs, w: 2, r: 4 },
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 5000,
    steps: [
      { at: 50, do: 'read', node: 'n2', key },
      { at: 50, do: 'read', node: 'n3', key },
      // n1 must know this version, or its write of blue would become a sibling.
      { at: 300, do: 'write', node: 'n1', key, value: 'orange' },
      { at: 500, do: 'read', node: 'n4', key },
      { at: 1000, do: 'cut', between: ['A', 'B'] },
      { at: 2000, do: 'write', node: 'n1', key, value: 'blue' },
      { at: 4000, do: 'read', node: 'n5', key },
    ],
  },
  runs: {
    connected: { ...majorities, groups: {}, steps: majorities.steps.filter((step) => 'key' in step) },
    small: { ...attackScript({ written: ['n1', 'n2'], read: ['n5', 'n4'] }, values), groups: {} },
    // The partition ends once the read has its replies, so that the picture has no line through the write's copies.
    overlap: { ...majorities, groups: {}, steps: [...majorities.steps, { at: READ_AT + 60, do: 'heal' }] },
    // The cluster of "Could one copy have done this?".
    unconfirmed: { ...couldOneCopy.script, groups: {} },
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
      about: { run: 'connected', at: WRITE_AT },
      preview: [WRITE_AT, READ_AT],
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
      view: { ...quorum, messages: { hide: ['ok', 'read', 'value', 'repair'] } },
      when: onlyWriteWorks,
    },
    { kind: 'result', picture: { from: 2000, view: { ...quorum, messages: { hide: ['all'] } } } },
  ],
  choices: [
    { all: [writeWorks, readWorks] },
    { all: [{ not: writeWorks }, readWorks] },
    onlyWriteWorks,
    { all: [{ not: writeWorks }, { not: readWorks }] },
  ],
  expected: 2,
  also: { ops: { kind: 'read' }, are: { got: 'blue' }, run: 'overlap' },
  apply: {
    expected: 1,
    about: { run: 'unconfirmed', at: 8000 },
    preview: [8000, 8200, 8500],
    answer: {
      id: 'not-linearizable',
      run: 'unconfirmed',
      from: 8000,
      view: { kind: 'timeline', nodes: ['n1', 'n2', 'n3'], singleCopy: true, from: 8000 },
      when: { verdict: 'linearizable', is: 'violated' },
    },
  },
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

/** In class, students send their own requests in the partition, in place of the prediction and its cards. */
export function failedReadGoal({ script, slides = [] }: Lesson): Partial<Lesson> {
  return {
    goal: { all: [{ ops: { kind: 'write', class: 'ok' } }, { ops: { kind: 'read', class: 'fail' } }] },
    choices: undefined,
    expected: undefined,
    script: {
      ...script,
      // Students write without reading first, and siblings are the subject of a later lesson.
      knobs: { ...script.knobs, resolver: 'last-write-wins' },
      until: 6000,
      steps: [...script.steps, { at: 5500, do: 'heal' }],
    },
    slides: [
      ...slides.slice(
        0,
        slides.findIndex(({ kind }) => kind === 'question'),
      ),
      { kind: 'question', until: 1001, preview: [], view: { ...copies, requests: 2 } },
      {
        kind: 'scene',
        id: 'heal',
        until: 6000,
        closesGoal: true,
        view: { ...copies, requests: 0, messages: { hide: ['all'] } },
      },
      { kind: 'result', picture: { from: 1000, until: 5000, view: { kind: 'timeline', from: 1000 } } },
    ],
  };
}
