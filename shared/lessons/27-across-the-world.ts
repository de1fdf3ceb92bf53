import type { View } from '#shared/scene/view.ts';
import type { ScriptStep } from '#shared/simulate/script.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';
import { sequence } from './views.ts';

const writeTook = (value: string, min: number, max: number): RunPredicate => ({
  ops: { value },
  are: { class: 'ok', took: { min, max } },
});
const writesAreLocal: RunPredicate = { ops: { kind: 'write' }, are: { took: { max: 10 } } };
const timed: View = { kind: 'latency', keys: ['colour'] };
const lead: ScriptStep = { at: 3000, do: 'lead', node: 'n1' };
const firstWrite: ScriptStep = { at: 6000, do: 'write', node: 'n1', key: 'colour', value: 'grey' };
const requests: ScriptStep[] = [
  firstWrite,
  { at: 7000, do: 'write', node: 'n4', key: 'colour', value: 'purple' },
  { at: 10000, do: 'write', node: 'n2', key: 'colour', value: 'orange' },
  { at: 10020, do: 'read', node: 'n3', key: 'colour' },
  { at: 12000, do: 'write', node: 'n5', key: 'colour', value: 'blue' },
];
const timedChart = (nodes: string[], ...hide: string[]): View =>
  sequence(nodes, ['commit', 'heartbeat', ...hide], { durations: true });

export const acrossTheWorld: LessonDefinition = {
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
      nodes: ['n1', 'n2', 'n6', 'n4', 'n5'],
      groups: { A: ['n1', 'n2', 'n6'], B: ['n4'], C: ['n5'] },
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
      focus: [],
    },
    { kind: 'question', preview: [6000] },
    {
      kind: 'scene',
      id: 'at-leader',
      until: 6160,
      view: timedChart(['n2', 'n1', 'n3']),
      when: writeTook('grey', 60, 110),
    },
    {
      kind: 'scene',
      id: 'from-asia',
      from: 12000,
      until: 13000,
      view: sequence(['n5', 'n1', 'n4'], ['heartbeat'], { durations: true }),
      when: writeTook('blue', 210, 270),
    },
    { kind: 'result', picture: { until: 6200, view: timedChart(['n1', 'n3']) } },
    {
      kind: 'fork',
      id: 'speed-up',
      branches: ['async', 'europe'],
      preview: [],
    },
    {
      kind: 'scene',
      id: 'stale',
      branch: 'async',
      run: 'async',
      from: 10000,
      until: 10060,
      view: timedChart(['n2', 'n3'], 'ok'),
      when: { ops: { kind: 'read' }, are: { got: 'purple', stale: true } },
    },
    {
      kind: 'scene',
      id: 'us-pays',
      branch: 'europe',
      run: 'europe',
      from: 6000,
      until: 7000,
      view: sequence(['n1', 'n4', 'n2'], ['heartbeat'], { durations: true }),
      when: writeTook('grey', 140, 190),
    },
    {
      kind: 'scene',
      id: 'europe-leads',
      branch: 'europe',
      run: 'europe',
      until: 8000,
      view: timedChart(['n3', 'n4', 'n1']),
      when: writeTook('purple', 60, 110),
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
    {
      kind: 'term',
      id: 'pacelc',
      picture: { run: 'async', from: 12000, until: 12100, view: timedChart(['n5', 'n1'], 'ok') },
    },
  ],
  choices: [
    writeTook('grey', 0, 40),
    writeTook('grey', 41, 115),
    writeTook('grey', 116, 190),
    writeTook('grey', 191, 400),
  ],
  expected: 1,
  also: { divergence: { max: 1000 }, run: 'async' },
  apply: {
    expected: 2,
    about: { run: 'moved', at: 6000 },
    preview: [6000],
    answer: {
      id: 'one-region',
      run: 'moved',
      from: 6000,
      until: 6020,
      view: { ...timed, messages: { hide: ['ok', 'commit', 'heartbeat'] } },
      when: writeTook('grey', 0, 10),
    },
  },
};
