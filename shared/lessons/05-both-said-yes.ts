import type { View } from '../scene/view.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

import type { Fact } from '../teaching/fact.ts';

const succeeds = (value: string): Fact => ({ ops: { kind: 'write', value }, are: { class: 'ok' } });
// Nobody waits for the acknowledgements.
const clocks: View = { kind: 'clocks', keys: ['colour'], messages: { hide: ['ok'] } };
const quorum: View = {
  kind: 'quorum',
  keys: ['colour'],
  messages: { hide: ['vote?', 'vote', 'leader', 'leader?', 'heartbeat'] },
};
const fileName: View = { kind: 'copies', keys: ['name'], messages: { hide: ['ok'] } };

export const bothSaidYes: LessonFacts = {
  id: '05-both-said-yes',
  claims: ['A1', 'A2', 'A3', 'T2', 'D9'],
  script: {
    seed: 1,
    system: 'last-write-wins',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 33000,
    steps: [
      { at: 3000, do: 'write', node: 'n3', key: 'colour', value: 'red' },
      { at: 6000, do: 'cut', between: ['A', 'B'] },
      { at: 10000, do: 'write', node: 'n4', key: 'colour', value: 'green' },
      { at: 14000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
      { at: 16000, do: 'read', node: 'n2', key: 'colour' },
      { at: 16000, do: 'read', node: 'n5', key: 'colour' },
      // Just before the nodes retry, so that each value crosses once.
      { at: 26990, do: 'heal' },
      { at: 32000, do: 'read', node: 'n4', key: 'colour' },
    ],
  },
  runs: {
    majority: { system: 'etcd', until: 42000 },
    rename: {
      nodes: 3,
      groups: { laptop: ['n1'], server: ['n2'], phone: ['n3'] },
      until: 12400,
      steps: [
        { at: 1000, do: 'write', node: 'n2', key: 'name', value: 'draft' },
        { at: 2000, do: 'cut', between: ['laptop', 'server'] },
        { at: 2000, do: 'cut', between: ['phone', 'server'] },
        { at: 2000, do: 'cut', between: ['laptop', 'phone'] },
        { at: 3000, do: 'write', node: 'n3', key: 'name', value: 'notes' },
        { at: 5000, do: 'write', node: 'n1', key: 'name', value: 'report' },
        { at: 7000, do: 'heal', between: ['laptop', 'server'] },
        // Just before the nodes retry, so that each value crosses once.
        { at: 11990, do: 'heal' },
      ],
    },
  },
  view: clocks,
  slides: [
    // Ends while the copies are still on their way.
    { kind: 'scene', id: 'cluster', until: 3001, when: succeeds('red') },
    { kind: 'scene', id: 'red', until: 6000, when: { held: 'colour', is: 'red' } },
    { kind: 'question', preview: [6000] },
    { kind: 'scene', id: 'green', until: 14000, when: succeeds('green') },
    { kind: 'scene', id: 'blue', until: 16000, when: succeeds('blue') },
    {
      kind: 'scene',
      id: 'reads',
      until: 26990,
      view: { ...clocks, messages: { hide: ['write'] } },
      when: {
        all: [
          { ops: { kind: 'read', at: 'A' }, are: { got: 'blue' } },
          { ops: { kind: 'read', at: 'B' }, are: { got: 'green', stale: true } },
        ],
      },
    },
    { kind: 'scene', id: 'heal', until: 27400, when: { held: 'colour', is: 'blue' } },
    {
      kind: 'scene',
      id: 'check',
      from: 32000,
      until: 33000,
      when: { ops: { kind: 'read', at: 'n4' }, last: { got: 'blue' } },
    },
    { kind: 'result', votesOnly: true },
    {
      kind: 'recap',
      id: 'order',
      view: { kind: 'timeline', from: 6000, nodes: ['n1', 'n4'], timestamps: true },
      when: { held: 'colour', is: 'blue' },
    },
    { kind: 'term', id: 'rule' },
    {
      kind: 'scene',
      id: 'majority',
      run: 'majority',
      from: 10000,
      until: 14000,
      view: quorum,
      when: succeeds('green'),
    },
    {
      kind: 'scene',
      id: 'minority',
      run: 'majority',
      until: 26990,
      view: { ...quorum, kind: 'copies' },
      when: { ops: { at: 'A', class: 'ok' }, count: 0 },
    },
    {
      kind: 'compare',
      id: 'trade-off',
      runs: ['main', 'majority'],
      tableOnly: true,
      checks: [
        { id: 'available', when: { ops: { phase: 'during' }, are: { class: 'ok' } } },
        { id: 'consistent', when: { verdict: 'linearizable' } },
      ],
      when: {
        all: [
          { verdict: 'linearizable', is: 'violated' },
          { verdict: 'linearizable', run: 'majority' },
          { ops: { at: 'A', phase: 'during', class: 'ok' }, count: 0, run: 'majority' },
        ],
      },
    },
  ],
  choices: [
    { held: 'colour', is: 'green' },
    { held: 'colour', is: 'red' },
    { held: 'colour', distinct: 2 },
    { held: 'colour', is: 'blue' },
  ],
  expected: 3,
  also: { all: [{ ops: { phase: 'during' }, are: { class: 'ok' } }, { split: true }] },
  apply: {
    expected: 0,
    about: { run: 'rename', at: 3000 },
    preview: [3000, 5000],
    view: fileName,
    recap: { id: 'sync', run: 'rename', from: 11990, view: fileName, when: { held: 'name', is: 'report' } },
  },
  summary: { from: 26990, until: 27400 },
};
