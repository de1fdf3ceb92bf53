import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const writeTook = (value: string, min: number, max: number): Fact => ({
  ops: { value },
  are: { class: 'ok', took: { min, max } },
});
const writesAreLocal: Fact = { ops: { kind: 'write' }, are: { took: { max: 10 } } };

export const acrossTheWorld: LessonFacts = {
  id: '27-across-the-world',
  minutes: 8,
  claims: ['M3', 'RF3', 'T4', 'DP5', 'R4', 'FR', 'C9'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    // Distances go by the alphabetical order of the groups: the US, Europe, Asia.
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4'], C: ['n5'] },
    distances: 'us-eu-asia',
    until: 13000,
    steps: [
      { at: 3000, do: 'lead', node: 'n1' },
      { at: 6000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      { at: 8000, do: 'write', node: 'n5', key: 'colour', value: 'blue' },
      { at: 10000, do: 'write', node: 'n2', key: 'colour', value: 'green' },
      { at: 10020, do: 'read', node: 'n3', key: 'colour' },
      { at: 10020, do: 'read', node: 'n4', key: 'colour' },
    ],
  },
  runs: {
    async: {
      system: 'last-write-wins',
      steps: [
        { at: 6000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
        { at: 8000, do: 'write', node: 'n5', key: 'colour', value: 'blue' },
        { at: 10000, do: 'write', node: 'n2', key: 'colour', value: 'green' },
        { at: 10020, do: 'read', node: 'n3', key: 'colour' },
        { at: 10020, do: 'read', node: 'n4', key: 'colour' },
      ],
    },
  },
  view: { kind: 'latency', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'regions', until: 5000, focus: ['n1'] },
    { kind: 'scene', id: 'distances', until: 6000 },
    { kind: 'question', preview: [6000] },
    { kind: 'scene', id: 'at-leader', until: 8000, when: writeTook('red', 60, 110) },
    { kind: 'scene', id: 'from-asia', until: 10000, when: writeTook('blue', 210, 270) },
    {
      kind: 'scene',
      id: 'reads',
      until: 13000,
      when: { ops: { kind: 'read' }, are: { got: 'green', took: { min: 80 } } },
    },
    { kind: 'result' },
    { kind: 'scene', id: 'local', run: 'async', until: 10000, when: writesAreLocal },
    {
      kind: 'scene',
      id: 'stale',
      run: 'async',
      until: 10030,
      when: { ops: { kind: 'read' }, are: { got: 'blue' } },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'async'],
      checks: [
        { id: 'fast', when: writesAreLocal },
        { id: 'fresh', when: { ops: { kind: 'read' }, are: { got: 'green' } } },
      ],
      when: { all: [{ verdict: 'linearizable' }, { verdict: 'linearizable', is: 'violated', run: 'async' }] },
    },
  ],
  choices: [
    writeTook('red', 0, 40),
    writeTook('red', 41, 115),
    writeTook('red', 116, 190),
    writeTook('red', 191, 400),
  ],
  expected: 1,
  also: { divergence: { max: 1000 }, run: 'async' },
  apply: { expected: 2 },
};
