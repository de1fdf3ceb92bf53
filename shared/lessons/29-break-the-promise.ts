import type { View } from '#shared/scene/view.ts';
import type { ScriptStep } from '#shared/simulate/script.ts';
import type { RunPredicate } from '#shared/teaching/grading/fact.ts';
import type { LessonDefinition } from '#shared/teaching/lesson.ts';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const SURVIVORS = NODES.filter((node) => node !== 'n4');
/** The background load never uses this key, so the picture can tell the students' requests from it. */
const key = 'banner';
const view: View = { kind: 'availability', target: 0.9 };
const minute: View = { kind: 'timeline', target: 0.9, from: 5000, nodes: NODES };
const meetsTarget: RunPredicate = { share: {}, min: 0.9 };
const lead: ScriptStep = { at: 3000, do: 'lead', node: 'n4' };
const cut: ScriptStep = { at: 35000, do: 'cut', between: ['A', 'B'] };
const partition: ScriptStep[] = [
  ...NODES.map((node): ScriptStep => ({ at: 5000, do: 'read', node, key })),
  cut,
  { at: 35200, do: 'write', node: 'n1', key, value: 'blue' },
  { at: 36000, do: 'write', node: 'n5', key, value: 'orange' },
];

export const breakThePromise: LessonDefinition = {
  claims: ['R6', 'R7', 'DP3', 'DS3', 'C9'],
  script: {
    seed: 1,
    system: 'etcd',
    nodes: 5,
    groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] },
    load: { from: 5200, until: 65000, every: 400 },
    until: 76000,
    steps: [lead, ...partition],
  },
  runs: {
    crash: { steps: [lead, { at: 35000, do: 'crash', node: 'n4' }] },
    available: {
      system: 'last-write-wins',
      steps: [...partition, { at: 45000, do: 'read', node: 'n1', key }],
    },
    longer: {
      load: { from: 5000, until: 185000, every: 1000 },
      until: 186000,
      steps: [lead, cut, { at: 65000, do: 'heal' }],
    },
  },
  view,
  slides: [
    {
      kind: 'scene',
      id: 'promise',
      from: 5000,
      until: 5200,
      view: { ...view, requests: 1, messages: { hide: ['leader?', 'ok'] } },
      when: { share: {}, min: 1 },
    },
    { kind: 'scene', id: 'healthy', until: 35000, view: minute, when: { ops: { class: 'fail' }, count: 0 } },
    { kind: 'question', preview: [35000], view: { ...view, messages: { hide: ['all'] } } },
    {
      kind: 'scene',
      id: 'writes',
      until: 45000,
      view: { kind: 'availability', messages: { hide: ['all'] } },
      when: {
        all: [
          { ops: { phase: 'during', at: 'A', class: 'ok' }, count: 0 },
          { ops: { key, value: 'orange' }, are: { class: 'ok' } },
        ],
      },
    },
    { kind: 'scene', id: 'total', until: 76000, view: minute, when: { share: {}, max: 0.8999 } },
    { kind: 'result', picture: { from: 75000, view: { ...view, requests: 0, messages: { hide: ['all'] } } } },
    {
      kind: 'scene',
      id: 'crash',
      run: 'crash',
      until: 76000,
      view: { ...minute, clients: SURVIVORS },
      when: { share: { at: SURVIVORS }, min: 0.9 },
    },
    {
      kind: 'scene',
      id: 'available',
      run: 'available',
      from: 36000,
      until: 76000,
      view: minute,
      when: { all: [{ share: {}, min: 1 }, { mishap: 'stale read' }] },
    },
    {
      kind: 'compare',
      id: 'compare',
      runs: ['main', 'available'],
      tableOnly: true,
      checks: [
        { id: 'target', when: meetsTarget },
        { id: 'fresh', when: { not: { mishap: 'stale read' } } },
      ],
      when: { all: [{ not: meetsTarget }, { mishap: 'stale read', run: 'available' }] },
    },
  ],
  // From 43, one of the wall's ranges is exactly the answers that count as right: 73 to 82.
  number: { min: 43, max: 100, within: 5, of: { share: {} } },
  expected: 80,
  also: { share: { at: 'B' }, min: 1 },
  apply: {
    expected: 2,
    about: { run: 'longer', at: 35000 },
    preview: [35000, 65000],
    answer: { id: 'longer-period', run: 'longer', view: minute, when: meetsTarget },
  },
};
