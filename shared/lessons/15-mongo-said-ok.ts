import type { Step } from '../simulate/script.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const stepsWith = (w: 1 | 'majority'): Step[] => [
  { at: 16000, do: 'write', node: 'n3', key: 'colour', value: 'red', options: { w: 'majority' } },
  { at: 19000, do: 'cut', between: ['A', 'B'] },
  { at: 21000, do: 'write', node: 'n1', key: 'colour', value: 'blue', options: { w } },
  { at: 42000, do: 'read', node: 'n4', key: 'colour' },
  { at: 44000, do: 'write', node: 'n5', key: 'dish', value: 'rice', options: { w: 'majority' } },
  { at: 46000, do: 'heal' },
  { at: 80000, do: 'read', node: 'n2', key: 'colour' },
];
const blueConfirmed: Fact = { ops: { value: 'blue' }, are: { class: 'ok', took: { max: 1000 } } };
const finalRead = (got: string): Fact => ({ ops: { phase: 'after', kind: 'read' }, last: { got } });
const nothingLost: Fact = { ops: { lost: true }, count: 0 };

export const mongoSaidOk: LessonFacts = {
  id: '15-mongo-said-ok',
  minutes: 9,
  claims: ['D5', 'C1', 'C6m', 'IM4', 'DP2', 'M5', 'T3'],
  script: {
    seed: 1,
    system: 'mongodb',
    knobs: { priority: 2 },
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 82000,
    steps: stepsWith(1),
  },
  runs: { majority: { steps: stepsWith('majority') } },
  view: { kind: 'log', keys: ['colour'] },
  slides: [
    { kind: 'scene', id: 'write', until: 18000, when: { held: 'colour', is: 'red' } },
    { kind: 'scene', id: 'rules', until: 19000, focus: ['n1'] },
    { kind: 'question', preview: [19000, 21000] },
    { kind: 'scene', id: 'partition', until: 21000 },
    { kind: 'scene', id: 'blue', until: 23000, when: blueConfirmed },
    {
      kind: 'scene',
      id: 'failover',
      until: 46000,
      when: { ops: { phase: 'during', at: 'B', kind: 'read' }, last: { got: 'red' } },
    },
    { kind: 'scene', id: 'heal', until: 50000, focus: ['n1', 'n2'], when: { held: 'colour', is: 'red' } },
    { kind: 'scene', id: 'read', until: 82000, when: finalRead('red') },
    { kind: 'result', at: 50000 },
    {
      kind: 'scene',
      id: 'waits',
      run: 'majority',
      from: 19000,
      until: 25000,
      view: { kind: 'quorum', keys: ['colour'] },
      when: { ops: { value: 'blue', class: 'ok' }, count: 0 },
    },
    {
      kind: 'compare',
      id: 'compare',
      at: 46000,
      runs: ['main', 'majority'],
      view: { kind: 'copies', keys: ['colour'] },
      checks: [
        { id: 'quick', when: blueConfirmed },
        { id: 'durable', when: nothingLost },
      ],
      when: { all: [{ not: nothingLost }, { ops: { lost: true }, count: 0, run: 'majority' }] },
    },
  ],
  choices: [
    { all: [blueConfirmed, finalRead('blue')] },
    { ops: { value: 'blue', class: 'ok' }, count: 0 },
    { all: [blueConfirmed, { held: 'colour', distinct: 2 }] },
    { all: [blueConfirmed, finalRead('red')] },
  ],
  expected: 3,
  also: { ops: { value: 'blue' }, are: { took: { min: 20000 } }, run: 'majority' },
  apply: { expected: 0 },
};
