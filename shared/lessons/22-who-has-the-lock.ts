import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const pageReads = (got: string): Fact => ({ ops: { key: 'page', kind: 'read' }, are: { got } });
const lateWriteRejected: Fact = { ops: { value: 'A’s edit' }, are: { class: 'fail', error: 'stale' } };

export const whoHasTheLock: LessonFacts = {
  id: '22-who-has-the-lock',
  minutes: 9,
  claims: ['C8l'],
  script: {
    seed: 1,
    system: 'lease',
    workload: 'lock',
    knobs: { checkTokens: false },
    nodes: 4,
    until: 28000,
    steps: [
      { at: 1000, do: 'lock', node: 'n3', key: 'printer' },
      { at: 3000, do: 'write', node: 'n3', key: 'page', value: 'A’s draft' },
      { at: 5000, do: 'pause', node: 'n3' },
      { at: 16000, do: 'lock', node: 'n4', key: 'printer' },
      { at: 18000, do: 'write', node: 'n4', key: 'page', value: 'B’s edit' },
      { at: 20000, do: 'resume', node: 'n3' },
      { at: 22000, do: 'write', node: 'n3', key: 'page', value: 'A’s edit' },
      { at: 26000, do: 'read', node: 'n1', key: 'page' },
      { at: 26000, do: 'read', node: 'n2', key: 'page' },
    ],
  },
  runs: { fenced: { knobs: { checkTokens: true } } },
  view: { kind: 'lease', keys: ['page'] },
  slides: [
    {
      kind: 'scene',
      id: 'lock',
      until: 3000,
      when: { ops: { kind: 'lock', at: 'n3' }, are: { class: 'ok' } },
    },
    { kind: 'scene', id: 'draft', until: 5000 },
    { kind: 'question', preview: [5000, 18000, 22000] },
    { kind: 'scene', id: 'freeze', until: 16000 },
    {
      kind: 'scene',
      id: 'takeover',
      until: 18000,
      when: { ops: { kind: 'lock', at: 'n4' }, are: { class: 'ok' } },
    },
    { kind: 'scene', id: 'edit', until: 20000, when: { held: 'page', is: 'B’s edit' } },
    {
      kind: 'scene',
      id: 'wake',
      until: 22000,
      focus: ['n3', 'n4'],
      when: { ops: { kind: ['lock', 'unlock'], class: 'ok' }, count: 2 },
    },
    { kind: 'scene', id: 'late-write', until: 26000, when: { held: 'page', is: 'A’s edit' } },
    { kind: 'scene', id: 'check', until: 28000, when: pageReads('A’s edit') },
    { kind: 'result' },
    {
      kind: 'scene',
      id: 'tokens',
      run: 'fenced',
      from: 18000,
      until: 20000,
      focus: ['n2', 'n4'],
      when: { held: 'page', is: 'B’s edit' },
    },
    { kind: 'scene', id: 'fenced', run: 'fenced', until: 26000, when: lateWriteRejected },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'fenced'],
      checks: [
        { id: 'rejected', when: lateWriteRejected },
        { id: 'kept', when: pageReads('B’s edit') },
      ],
      when: { all: [pageReads('A’s edit'), { held: 'page', is: 'B’s edit', run: 'fenced' }] },
    },
  ],
  choices: [pageReads('B’s edit'), pageReads('A’s edit'), pageReads('A’s draft')],
  expected: 1,
  also: {
    all: [
      { mishap: 'two lock holders' },
      { ops: { value: 'A’s edit', class: 'fail', error: 'stale' }, count: 1, run: 'fenced' },
    ],
  },
  apply: { expected: 1 },
};
