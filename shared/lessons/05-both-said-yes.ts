import type { View } from '#shared/scene/view.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { Lesson, LessonDefinition } from '#shared/teaching/lesson.ts';
import type { SlideSpec } from '#shared/teaching/slide-spec.ts';

const succeeds = (value: string): RunPredicate => ({ ops: { kind: 'write', value }, are: { class: 'ok' } });
// Nobody waits for the acknowledgements.
const clocks: View = { kind: 'clocks', keys: ['colour'], messages: { hide: ['ok'] } };
const staleRead: RunPredicate = { ops: { kind: 'read', at: 'n5' }, are: { stale: true } };
/** A single copy ends with the later write. */
const endsAsOneCopy: RunPredicate = { held: 'colour', is: 'blue' };

const singleCopy: SlideSpec = {
  kind: 'result',
  picture: { view: { kind: 'timeline', from: 6000, nodes: ['n1', 'n4', 'n5'], singleCopy: true } },
};
const claim: SlideSpec = {
  kind: 'recap',
  id: 'claim',
  run: 'claims',
  from: 7000,
  view: { kind: 'copies', keys: ['cell'], messages: { hide: ['all'] } },
  when: { all: [{ mishap: 'double booking' }, { held: 'cell', is: 'blue' }] },
};
const cluster: SlideSpec = {
  kind: 'scene',
  id: 'cluster',
  until: 6000,
  when: { held: 'colour', is: 'grey' },
};

export const bothSaidYes: LessonDefinition = {
  claims: ['A1', 'A2', 'A3', 'T2', 'D9'],
  script: {
    seed: 1,
    system: 'last-write-wins',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 27400,
    steps: [
      { at: 3000, do: 'write', node: 'n3', key: 'colour', value: 'grey' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 10000, do: 'write', node: 'n4', key: 'colour', value: 'orange' },
      { at: 14000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 16000, do: 'read', node: 'n2', key: 'colour' },
      { at: 16100, do: 'read', node: 'n5', key: 'colour' },
      // Just before the nodes retry, so that each value crosses once.
      { at: 26990, do: 'heal' },
      { at: 27300, do: 'read', node: 'n4', key: 'colour' },
    ],
  },
  runs: {
    claims: {
      workload: 'seats',
      until: 12000,
      steps: [
        { at: 6000, do: 'cut', between: ['A', 'B'] },
        { at: 7000, do: 'reserve', node: 'n4', key: 'cell', value: 'orange' },
        { at: 8000, do: 'reserve', node: 'n1', key: 'cell', value: 'blue' },
        { at: 8990, do: 'heal' },
      ],
    },
  },
  view: clocks,
  slides: [
    cluster,
    { kind: 'question', preview: [6000, 10000, 14000, 16100], view: { ...clocks, kind: 'copies' } },
    { kind: 'scene', id: 'writes', until: 16000, when: { all: [succeeds('orange'), succeeds('blue')] } },
    {
      kind: 'scene',
      id: 'reads',
      until: 26990,
      view: { ...clocks, messages: { hide: ['write'] } },
      when: staleRead,
    },
    {
      kind: 'scene',
      id: 'heal',
      until: 27400,
      view: { ...clocks, kind: 'sequence', nodes: ['n1', 'n4'], timestamps: true },
      when: endsAsOneCopy,
    },
    singleCopy,
    claim,
  ],
  choices: [
    { all: [{ not: staleRead }, { not: endsAsOneCopy }] },
    { all: [staleRead, { not: endsAsOneCopy }] },
    { all: [{ not: staleRead }, endsAsOneCopy] },
    { all: [staleRead, endsAsOneCopy] },
  ],
  expected: 3,
  also: { all: [{ ops: { phase: 'during' }, are: { class: 'ok' } }, { split: true }] },
};

/** In class, students choose their own requests in place of the prediction and its cards. */
export const staleReadGoal: Partial<Lesson> = {
  goal: { mishap: 'stale read' },
  choices: undefined,
  expected: undefined,
  slides: [
    cluster,
    { kind: 'scene', id: 'partition', until: 7000 },
    { kind: 'question', preview: [], view: { kind: 'copies', keys: ['colour'], requests: 2 } },
    { kind: 'scene', id: 'converge', until: 27400, closesGoal: true, view: { ...clocks, requests: 0 } },
    singleCopy,
    claim,
  ],
};
