import type { Step } from '../simulate/script.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const succeeds = (at: string | string[]): Fact => ({ ops: { phase: 'during', at }, are: { class: 'ok' } });
const fails = (at: string | string[]): Fact => ({ ops: { phase: 'during', at, class: 'ok' }, count: 0 });
const stepsLedBy = (node: string): Step[] => [
  { at: 3000, do: 'lead', node },
  { at: 5000, do: 'write', node: 'n3', key: 'colour', value: 'red' },
  { at: 7000, do: 'cut', between: ['A', 'C'] },
  { at: 11000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
  { at: 13000, do: 'write', node: 'n2', key: 'colour', value: 'orange' },
  { at: 15000, do: 'write', node: 'n3', key: 'colour', value: 'green' },
];

export const bHearsBoth: LessonFacts = {
  id: '25-b-hears-both',
  minutes: 7,
  claims: ['D15', 'T1'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 3,
    groups: { A: ['n1'], B: ['n2'], C: ['n3'] },
    until: 26000,
    steps: stepsLedBy('n1'),
  },
  runs: { hub: { steps: stepsLedBy('n2') } },
  view: { kind: 'copies', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'leader', until: 5000, focus: ['n1'] },
    { kind: 'scene', id: 'write', until: 7000, when: { held: 'colour', is: 'red' } },
    { kind: 'question', preview: [7000, 11000, 13000, 15000] },
    { kind: 'scene', id: 'partition', until: 11000 },
    { kind: 'scene', id: 'at-leader', until: 13000, when: succeeds('A') },
    { kind: 'scene', id: 'at-bridge', until: 15000, when: succeeds('B') },
    { kind: 'scene', id: 'cut-off', until: 26000, when: fails('C') },
    { kind: 'result' },
    { kind: 'scene', id: 'hub', run: 'hub', from: 7000, until: 11000, focus: ['n2'] },
    { kind: 'scene', id: 'hub-writes', run: 'hub', until: 26000, when: succeeds(['A', 'B', 'C']) },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'hub'],
      checks: [
        { id: 'majority', when: succeeds(['A', 'B']) },
        { id: 'far-side', when: succeeds('C') },
      ],
      when: { all: [fails('C'), { ops: { phase: 'during' }, are: { class: 'ok' }, run: 'hub' }] },
    },
  ],
  choices: [
    { all: [succeeds(['A', 'B']), fails('C')] },
    succeeds(['A', 'B', 'C']),
    { all: [succeeds('B'), fails(['A', 'C'])] },
    fails(['A', 'B', 'C']),
  ],
  expected: 0,
  apply: { expected: 1 },
};
