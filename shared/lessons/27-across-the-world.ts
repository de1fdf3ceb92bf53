import type { View } from '../scene/view.ts';
import type { Step } from '../simulate/script.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const writeTook = (value: string, min: number, max: number): Fact => ({
  ops: { value },
  are: { class: 'ok', took: { min, max } },
});
const writesAreLocal: Fact = { ops: { kind: 'write' }, are: { took: { max: 10 } } };
const timed: View = { kind: 'latency', keys: ['colour'] };
const without = (...hide: string[]): View => ({ ...timed, messages: { hide } });
const lead: Step = { at: 3000, do: 'lead', node: 'n1' };
const firstWrite: Step = { at: 6000, do: 'write', node: 'n1', key: 'colour', value: 'red' };
const requests: Step[] = [
  firstWrite,
  { at: 7000, do: 'write', node: 'n4', key: 'colour', value: 'orange' },
  { at: 8000, do: 'write', node: 'n5', key: 'colour', value: 'blue' },
  { at: 10000, do: 'write', node: 'n2', key: 'colour', value: 'green' },
  { at: 10020, do: 'read', node: 'n3', key: 'colour' },
];

export const acrossTheWorld: LessonFacts = {
  id: '27-across-the-world',
  claims: ['M3', 'RF3', 'T4', 'DP5', 'R4', 'FR', 'C9'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    // Distances go by the alphabetical order of the groups: the US, Europe, Asia.
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4'], C: ['n5'] },
    distances: 'us-eu-asia',
    until: 13000,
    steps: [lead, ...requests],
  },
  runs: {
    async: { system: 'last-write-wins', steps: requests },
    europe: { steps: [{ ...lead, node: 'n4' }, ...requests] },
    moved: {
      groups: { A: ['n1', 'n2', 'n3'], B: ['n4'], C: ['n5'] },
      until: 7000,
      steps: [lead, firstWrite],
    },
  },
  view: timed,
  slides: [
    {
      kind: 'scene',
      id: 'regions',
      from: 5800,
      until: 6000,
      focus: ['n1'],
      view: { ...timed, messages: { show: ['heartbeat'] } },
    },
    { kind: 'question', preview: [6000] },
    // Asia's acknowledgement is still on its way.
    { kind: 'scene', id: 'at-leader', until: 6120, view: without('commit'), when: writeTook('red', 60, 110) },
    {
      kind: 'scene',
      id: 'from-europe',
      from: 7000,
      until: 8000,
      view: without('commit', 'ok'),
      when: writeTook('orange', 140, 190),
    },
    {
      kind: 'scene',
      id: 'from-asia',
      until: 10000,
      view: without('commit', 'ok'),
      when: writeTook('blue', 210, 270),
    },
    {
      kind: 'scene',
      id: 'reads',
      until: 13000,
      view: without('commit', 'ok', 'leader?'),
      when: { ops: { kind: 'read' }, are: { got: 'green', took: { min: 80 } } },
    },
    { kind: 'result', votesOnly: true },
    {
      kind: 'fork',
      id: 'speed-up',
      branches: ['async', 'europe'],
      preview: [],
    },
    {
      kind: 'scene',
      id: 'local',
      branch: 'async',
      run: 'async',
      from: 8000,
      until: 8030,
      when: writesAreLocal,
    },
    {
      kind: 'scene',
      id: 'stale',
      branch: 'async',
      run: 'async',
      from: 10000,
      until: 10030,
      view: without('ok'),
      when: { ops: { kind: 'read' }, are: { got: 'blue' } },
    },
    {
      kind: 'scene',
      id: 'us-pays',
      branch: 'europe',
      run: 'europe',
      from: 6000,
      until: 7000,
      view: without('commit', 'ok'),
      when: writeTook('red', 140, 190),
    },
    {
      kind: 'scene',
      id: 'europe-leads',
      branch: 'europe',
      run: 'europe',
      until: 8000,
      view: without('commit', 'ok'),
      when: writeTook('orange', 60, 110),
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'europe', 'async'],
      tableOnly: true,
      checks: [
        { id: 'fast', when: writesAreLocal },
        // A read may miss a write that is not confirmed yet, so its value alone does not make it stale.
        { id: 'fresh', when: { verdict: 'linearizable' } },
      ],
      when: {
        all: [
          { verdict: 'linearizable' },
          { verdict: 'linearizable', run: 'europe' },
          { verdict: 'linearizable', is: 'violated', run: 'async' },
        ],
      },
    },
    { kind: 'term', id: 'pacelc' },
  ],
  choices: [
    writeTook('red', 0, 40),
    writeTook('red', 41, 115),
    writeTook('red', 116, 190),
    writeTook('red', 191, 400),
  ],
  expected: 1,
  also: { divergence: { max: 1000 }, run: 'async' },
  apply: {
    expected: 2,
    about: { run: 'moved', at: 6000 },
    preview: [6000],
    recap: {
      id: 'one-region',
      run: 'moved',
      from: 6000,
      until: 6020,
      view: without('commit'),
      when: writeTook('red', 0, 10),
    },
  },
  summary: { from: 6000, until: 6120, view: without('commit') },
};
