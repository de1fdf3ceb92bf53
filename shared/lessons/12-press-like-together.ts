import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const likesConfirmed = (count: number): Fact => ({ ops: { kind: 'like', class: 'ok' }, count });
const counterReads = (got: number): Fact => ({ ops: { kind: 'read' }, last: { got } });

export const pressLikeTogether: LessonFacts = {
  id: '12-press-like-together',
  minutes: 9,
  claims: ['QF', 'A6', 'DS4'],
  script: {
    seed: 1,
    system: 'quorum',
    knobs: { replicationFactor: 5 },
    workload: 'feed',
    nodes: 5,
    until: 10000,
    steps: [
      { at: 2000, do: 'like', node: 'n1', key: 'likes' },
      { at: 5000, do: 'like', node: 'n1', key: 'likes' },
      { at: 5000, do: 'like', node: 'n2', key: 'likes' },
      { at: 5000, do: 'like', node: 'n3', key: 'likes' },
      { at: 5000, do: 'like', node: 'n4', key: 'likes' },
      { at: 5000, do: 'like', node: 'n5', key: 'likes' },
      { at: 8000, do: 'read', node: 'n3', key: 'likes' },
    ],
  },
  runs: { increments: { system: 'outbox', knobs: {} } },
  view: { kind: 'copies', keys: ['likes'] },
  slides: [
    { kind: 'scene', id: 'cluster', until: 2000 },
    { kind: 'scene', id: 'first', until: 5000, when: { held: 'likes', is: 1 } },
    { kind: 'question', preview: [5000] },
    { kind: 'scene', id: 'read', until: 5080, when: { all: [{ held: 'likes', is: 1 }, likesConfirmed(1)] } },
    {
      kind: 'scene',
      id: 'write',
      until: 8000,
      focus: ['n1', 'n2', 'n3', 'n4', 'n5'],
      when: { ops: { kind: 'like', got: 2 }, count: 5 },
    },
    { kind: 'scene', id: 'count', until: 10000, when: { all: [likesConfirmed(6), counterReads(2)] } },
    { kind: 'result' },
    { kind: 'scene', id: 'increments', run: 'increments', from: 5000, until: 10000, when: counterReads(6) },
    {
      kind: 'compare',
      id: 'counters',
      runs: ['main', 'increments'],
      checks: [
        { id: 'confirmed', when: likesConfirmed(6) },
        { id: 'counted', when: counterReads(6) },
      ],
      when: { all: [counterReads(2), { held: 'likes', is: 6, run: 'increments' }] },
    },
  ],
  number: { min: 1, max: 6, of: { got: { kind: 'read' } } },
  expected: 2,
  also: { all: [likesConfirmed(6), { mishap: 'lost update' }, { held: 'likes', is: 6, run: 'increments' }] },
  apply: { expected: 0 },
};
