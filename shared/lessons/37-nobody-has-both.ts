import type { View } from '#shared/scene/view.ts';
import type { ScriptStep } from '#shared/simulate/script.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';

const key = 'colour';
const copies: View = {
  kind: 'copies',
  keys: [key],
  places: { n1: [15, 38], n2: [85, 38] },
  messages: { hide: ['abort'] },
};

const consistent: RunPredicate = { verdict: 'linearizable' };
const available: RunPredicate = { ops: {}, are: { class: 'ok' } };
const both: RunPredicate = { all: [consistent, available] };
const onlyAvailable: RunPredicate = { all: [{ not: consistent }, available] };
const onlyConsistent: RunPredicate = { all: [consistent, { not: available }] };

const cut: ScriptStep = { at: 6000, do: 'cut', between: ['n1', 'n2'] };
const writeOrange: ScriptStep = { at: 3000, do: 'write', node: 'n1', key, value: 'orange' };
const firstRead: ScriptStep = { at: 4000, do: 'read', node: 'n2', key };
const writeBlue: ScriptStep = { at: 7000, do: 'write', node: 'n1', key, value: 'blue' };
const lastRead: ScriptStep = { at: 9000, do: 'read', node: 'n2', key };

/** The systems of the live class. n3 gives n1's side a majority. */
const threeNodes = { knobs: {}, nodes: 3, until: 20000 };
const partitioned: ScriptStep[] = [
  writeOrange,
  firstRead,
  { ...cut, between: [['n1', 'n3'], ['n2']] },
  writeBlue,
  lastRead,
];
const lead: ScriptStep = { at: 2500, do: 'lead', node: 'n1' };
const sides: View = {
  kind: 'copies',
  keys: [key],
  places: { n1: [32, 22], n3: [32, 80], n2: [75, 50] },
  messages: { hide: ['all'] },
};

export const nobodyHasBoth: LessonDefinition = {
  claims: ['D1', 'D3', 'D6', 'M1', 'D16', 'R6'],
  script: {
    seed: 1,
    system: 'primary-replica',
    knobs: { mode: 'synchronous' },
    nodes: 2,
    until: 10000,
    steps: [writeOrange, firstRead, cut, writeBlue, lastRead],
  },
  runs: {
    cp: { ...threeNodes, system: 'etcd', steps: [lead, ...partitioned] },
    ap: { ...threeNodes, system: 'last-write-wins', steps: partitioned },
    healthy: { ...threeNodes, system: 'etcd', steps: [lead, writeOrange, writeBlue, lastRead] },
  },
  view: copies,
  slides: [
    { kind: 'scene', id: 'consistent', until: 6000, view: { kind: 'timeline', singleCopy: true } },
    {
      kind: 'recap',
      id: 'available',
      from: 0,
      until: 5000,
      view: { ...copies, messages: { hide: ['all'] } },
    },
    {
      kind: 'recap',
      id: 'partition',
      run: 'ap',
      from: 7000,
      until: 7500,
      view: { ...sides, messages: { hide: ['ok'] } },
    },
    { kind: 'exercise', id: 'decide', task: { kind: 'worlds', values: ['orange', 'blue'] } },
    { kind: 'reveal', id: 'two-worlds' },
    { kind: 'reveal', id: 'orange', show: 'orange' },
    { kind: 'reveal', id: 'blue', show: 'blue' },
    { kind: 'reveal', id: 'error', show: 'error' },
    { kind: 'reveal', id: 'wait', show: 'wait' },
    { kind: 'question', preview: [6000, 7000, 9000] },
    { kind: 'scene', id: 'careful', until: 10000, when: onlyConsistent },
    { kind: 'result', picture: { from: 0, view: { kind: 'timeline' } } },
    { kind: 'recap', id: 'cp', run: 'cp', from: 7000, view: sides, when: onlyConsistent },
    { kind: 'recap', id: 'ap', run: 'ap', from: 7000, view: sides, when: onlyAvailable },
    {
      kind: 'compare',
      id: 'cap',
      runs: ['cp', 'ap'],
      tableOnly: true,
      checks: [
        { id: 'c', when: consistent },
        { id: 'a', when: available },
      ],
      when: {
        all: [
          { ...consistent, run: 'cp' },
          { ...available, run: 'ap' },
        ],
      },
    },
  ],
  choices: [both, onlyConsistent, onlyAvailable],
  expected: 1,
  apply: {
    expected: 0,
    about: { run: 'healthy', at: 7000 },
    preview: [7000, 9000],
    view: sides,
    answer: { id: 'healthy', run: 'healthy', from: 7000, view: sides, when: both },
  },
};
