import type { View } from '#shared/scene/view.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

import type { RunPredicate } from '#shared/teaching/grading/fact.ts';

const cutOffRead = { phase: 'during', at: 'n1', kind: 'read' } as const;
const staleRead: RunPredicate = { ops: cutOffRead, are: { got: 'on', stale: true } };
const syncedReadFails: RunPredicate = {
  ops: { phase: 'during', at: 'n2', kind: 'read' },
  are: { class: 'fail' },
};
const flag: View = { kind: 'copies', keys: ['feature'] };
/** A client's first request also opens its session, which would make a local read look like a quorum round. */
const quiet = (view: View, ...hide: string[]): View => ({
  ...view,
  messages: { hide: ['session', 'commit', ...hide] },
});
const quorum = quiet({ kind: 'quorum', keys: ['feature'] });
const photo = quiet(
  { kind: 'copies', keys: ['photo'], places: { n1: [28, 75], n2: [72, 75], n3: [50, 15] } },
  'ok',
);

export const oldFlag: LessonDefinition = {
  claims: ['C6z', 'D13', 'T3', 'C8', 'IM2'],
  script: {
    seed: 1,
    system: 'zookeeper',
    workload: 'configuration',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 26000,
    steps: [
      { at: 6000, do: 'write', node: 'n3', key: 'feature', value: 'on' },
      { at: 8000, do: 'read', node: 'n1', key: 'feature' },
      { at: 8000, do: 'read', node: 'n2', key: 'feature' },
      { at: 11000, do: 'cut', between: ['A', 'B'] },
      { at: 12000, do: 'write', node: 'n4', key: 'feature', value: 'off' },
      { at: 13000, do: 'read', node: 'n5', key: 'feature' },
      { at: 14000, do: 'read', node: 'n1', key: 'feature' },
      { at: 15000, do: 'read', node: 'n2', key: 'feature', options: { sync: true } },
    ],
  },
  runs: {
    photo: {
      workload: 'key-value',
      nodes: 3,
      groups: {},
      until: 12500,
      steps: [
        { at: 6000, do: 'write', node: 'n1', key: 'photo', value: 'old' },
        { at: 7000, do: 'read', node: 'n2', key: 'photo' },
        { at: 9000, do: 'link', from: 'n3', to: 'n1', delay: 4000 },
        { at: 10000, do: 'write', node: 'n2', key: 'photo', value: 'new' },
        { at: 11000, do: 'read', node: 'n2', key: 'photo' },
        { at: 12000, do: 'read', node: 'n1', key: 'photo' },
      ],
    },
  },
  view: { ...quiet(flag), places: { n3: [62, 14], n4: [62, 86], n5: [22, 50] } },
  slides: [
    {
      kind: 'scene',
      id: 'on',
      from: 6000,
      until: 8000,
      view: quiet(quorum, 'ok'),
      when: { ops: { value: 'on' }, are: { class: 'ok' } },
    },
    { kind: 'scene', id: 'local', until: 10000, when: { ops: { kind: 'read' }, are: { got: 'on' } } },
    { kind: 'scene', id: 'heartbeats', until: 11000, view: { ...flag, messages: { show: ['heartbeat'] } } },
    { kind: 'question', preview: [11000, 12000, 14000] },
    {
      kind: 'scene',
      id: 'off',
      until: 13000,
      view: quiet(quorum, 'ok'),
      when: { ops: { value: 'off' }, are: { class: 'ok' } },
    },
    { kind: 'scene', id: 'stale', until: 15000, when: staleRead },
    {
      kind: 'scene',
      id: 'sync',
      until: 26000,
      view: sequence(['n2', 'n5'], ['session', 'commit', 'vote', 'leader']),
      when: syncedReadFails,
    },
    {
      kind: 'result',
      picture: { until: 15000, view: sequence(['n1', 'n5', 'n4'], ['session', 'commit', 'ok']) },
    },
  ],
  choices: [
    { ops: cutOffRead, are: { got: 'on' } },
    { ops: cutOffRead, are: { class: 'fail' } },
    { ops: cutOffRead, are: { got: 'off' } },
  ],
  expected: 0,
  also: { all: [staleRead, syncedReadFails, { verdict: 'linearizable', is: 'violated' }] },
  apply: {
    expected: 1,
    about: { run: 'photo', at: 9000 },
    preview: [10000, 12000],
    view: photo,
    answer: {
      id: 'lagging',
      run: 'photo',
      from: 10000,
      view: sequence(['n2', 'n3', 'n1'], ['session', 'commit', 'ok']),
      when: { ops: { at: 'n1', kind: 'read' }, are: { got: 'old', stale: true } },
    },
  },
};
