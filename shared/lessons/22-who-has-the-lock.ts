import type { LessonFacts } from '../teaching/lesson.ts';

export const whoHasTheLock: LessonFacts = {
  id: '22-who-has-the-lock',
  minutes: 9,
  claims: ['C8l'],
  script: {
    seed: 1,
    system: 'lease',
    workload: 'lock',
    knobs: { checkTokens: false },
    nodes: 5,
    groups: { Ana: ['n3'], Ben: ['n4'] },
    until: 36000,
    steps: [
      { at: 3000, do: 'lock', node: 'n3', key: 'printer' },
      { at: 5000, do: 'write', node: 'n3', key: 'page', value: 'Ana, line 1' },
      { at: 7000, do: 'pause', node: 'n3' },
      { at: 10000, do: 'lock', node: 'n4', key: 'printer' },
      { at: 24000, do: 'write', node: 'n4', key: 'page', value: 'Ben, line 1' },
      { at: 27000, do: 'resume', node: 'n3' },
      { at: 30000, do: 'write', node: 'n3', key: 'page', value: 'Ana, line 2' },
      { at: 34000, do: 'read', node: 'n4', key: 'page' },
    ],
  },
  choices: [
    { ops: { key: 'page', kind: 'read' }, last: { got: 'Ben, line 1' } },
    { ops: { key: 'page', kind: 'read' }, last: { got: 'Ana, line 2' } },
    { ops: { key: 'page', kind: 'read' }, last: { got: 'Ana, line 1' } },
  ],
  expected: 1,
  also: {
    all: [
      { ops: { key: 'page', kind: 'read' }, last: { got: 'Ben, line 1' }, run: 'fenced' },
      { ops: { value: 'Ana, line 2', class: 'fail', error: 'stale' }, count: 1, run: 'fenced' },
    ],
  },
  runs: { fenced: { knobs: { checkTokens: true } } },
};
