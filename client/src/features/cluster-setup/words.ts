import type { ReadySetup } from '../../../../shared/classroom/ready-setups.ts';
import type { Family } from '../../../../shared/systems/system.ts';
import type { Overflow } from '../../../../shared/wire/classroom.ts';

/** The text of the cluster setup form. */
export const setupWords = {
  ready: {
    'quorum-loss': { title: 'Losing the quorum', text: 'Only the larger side can keep painting.' },
    'split-brain': { title: 'Split brain', text: 'Both sides paint, and some strokes vanish.' },
    merge: { title: 'Merging a conflict', text: 'Two pictures meet, and the class merges them.' },
  } satisfies Record<ReadySetup['id'], { title: string; text: string }>,
  advanced: 'Advanced',
  system: 'System',
  families: {
    majority: 'Majority quorum',
    any: 'Any replica accepts writes',
    owner: 'One owner per key',
    textbook: 'Textbook protocols',
  } satisfies Record<Family, string>,
  /** A title without its brackets, and without the family's name. */
  shortTitle: (title: string) => title.replace(/ \(.*\)$/, '').replace(/^Textbook: /, ''),
  usually: (label: string) => `usually called ${label}`,
  workload: 'Workload',
  invariant: 'Invariant:',
  anomaly: 'Possible anomaly:',
  store: (part: string) => `Store for the ${part}`,
  sameStore: 'Same as the main system',
  storeText: (part: string) =>
    `Every node then runs two systems: one for the ${part} and one for everything else.`,
  systemWithLabel: (title: string, label: string) => `${title} · ${label}`,
  nodes: 'Nodes',
  spares: 'Spare nodes',
  sparesHint: 'Spares start outside the cluster. You can add them under More faults, Advanced.',
  nodesHint: 'One per student; bots play the rest. Five are enough for a demonstration.',
  groups: 'Groups',
  groupsHint: 'Network partitions separate groups. With two groups, B is the larger.',
  settings: (system: string) => `Settings: ${system}`,
  byHand: 'Students make their node’s decisions',
  byHandText: 'Time waits while they think. This works best with about five nodes.',
  noSettings: 'This system has no settings.',
  wrongSetting: (name: string, min: number, max: number, unit: string) =>
    `${name} must be a whole number from ${min} to ${max} (${unit}).`,
  range: (min: number, max: number, unit: string, value: string) =>
    `${min} to ${max} ${unit}. The real system’s default is ${value}.`,
  defaultIs: (value: string) => `The real system’s default is ${value}.`,
  on: 'on',
  off: 'off',
  second: 'System for the other half of the class',
  noSecond: 'Same system',
  secondText:
    'Runs two systems side by side, each with half of the nodes. Neighbours get different systems so that they can compare.',
  overflow: {
    title: 'When all nodes are taken',
    share: ['Share nodes', 'Two or more students play the same node, each in their own browser.'],
    grow: ['Start another cluster', 'For lectures: adds as many clusters of this size as the class needs.'],
    refuse: ['Don’t admit more students', 'The console shows how many are waiting.'],
  } satisfies Record<Overflow | 'title', string | readonly [string, string]>,
  submit: 'Open',
  opening: 'Opening…',
  failed: 'Couldn’t open the classroom.',
  noSystems: 'Couldn’t load the list of systems. Check that the server is running.',
} as const;
