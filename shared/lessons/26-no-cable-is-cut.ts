import type { View } from '../scene/view.ts';
import type { Step } from '../simulate/script.ts';
import type { Fact } from '../teaching/fact.ts';
import type { LessonFacts } from '../teaching/lesson.ts';

const timed: View = { kind: 'latency', keys: ['colour'], timeout: 7000 };
const confirmed = (run = 'main'): Fact => ({ ops: { value: 'blue' }, are: { class: 'ok' }, run });
const unconfirmed = (run = 'main'): Fact => ({ ops: { value: 'blue', class: 'ok' }, count: 0, run });
const stepsWith = (...fault: Step[]): Step[] => [
  { at: 3000, do: 'lead', node: 'n4' },
  { at: 5000, do: 'write', node: 'n2', key: 'colour', value: 'red' },
  ...fault,
  { at: 12000, do: 'write', node: 'n1', key: 'colour', value: 'blue' },
  { at: 23000, do: 'read', node: 'n3', key: 'colour' },
  { at: 23000, do: 'read', node: 'n4', key: 'colour' },
  { at: 23000, do: 'read', node: 'n5', key: 'colour' },
];
const delayedBy = (delay: number): Step[] =>
  stepsWith(
    { at: 7000, do: 'link', from: 'A', to: 'B', delay },
    { at: 7000, do: 'link', from: 'B', to: 'A', delay },
  );

export const noCableIsCut: LessonFacts = {
  id: '26-no-cable-is-cut',
  minutes: 9,
  claims: ['D16', 'M6', 'RF5', 'IM3', 'DP3', 'D4', 'R1'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    until: 25000,
    steps: stepsWith({ at: 7000, do: 'cause', cause: 'firewall-rule', from: 'B', to: 'A' }),
  },
  runs: { busy: { steps: delayedBy(300) }, congested: { steps: delayedBy(6000) } },
  view: timed,
  slides: [
    { kind: 'scene', id: 'cluster', until: 5000, focus: ['n4'] },
    { kind: 'scene', id: 'write', until: 7000, when: { held: 'colour', is: 'red' } },
    { kind: 'question', preview: [12000] },
    { kind: 'scene', id: 'firewall', until: 12000 },
    { kind: 'scene', id: 'blocked', until: 23000, when: unconfirmed() },
    {
      kind: 'scene',
      id: 'majority',
      until: 25000,
      view: { kind: 'quorum', keys: ['colour'] },
      when: { ops: { kind: 'read' }, are: { class: 'ok' } },
    },
    { kind: 'scene', id: 'busy', run: 'busy', from: 7000, until: 23000, focus: ['n1'], when: confirmed() },
    {
      kind: 'scene',
      id: 'congested',
      run: 'congested',
      from: 7000,
      until: 23000,
      focus: ['n1'],
      when: { all: [unconfirmed(), { held: 'colour', distinct: 2 }] },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'busy', 'congested'],
      at: 23000,
      view: { ...timed, nodes: ['n1', 'n4'] },
      checks: [{ id: 'confirmed', when: confirmed() }],
      when: { all: [unconfirmed(), unconfirmed('congested')] },
    },
    { kind: 'result' },
  ],
  choices: [
    { all: [confirmed(), confirmed('busy'), confirmed('congested')] },
    { all: [unconfirmed(), confirmed('busy'), confirmed('congested')] },
    { all: [unconfirmed(), confirmed('busy'), unconfirmed('congested')] },
    { all: [unconfirmed(), unconfirmed('busy'), unconfirmed('congested')] },
  ],
  expected: 2,
  also: { ops: { kind: 'read' }, are: { got: 'blue' }, run: 'congested' },
  apply: { expected: 0 },
};
