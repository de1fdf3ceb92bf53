import { spacetimeWords } from '../../../diagrams/spacetime/words.ts';
import { judgeWords } from '../../../features/analysis/words.ts';
import type { Panel } from '../state/drawer.svelte.ts';

/** Text for the dashboard's drawers. */
export const drawerWords = {
  tabs: {
    cut: 'Cut',
    quality: 'Slow or lossy',
    node: 'Node',
    groups: 'Groups',
    advanced: 'Advanced',
    people: 'Students',
    clusters: 'Clusters',
    judge: judgeWords.title,
    operations: 'Requests',
    moments: 'Moments',
    diagram: spacetimeWords.title,
    results: 'Acts so far',
  } satisfies Record<Panel, string>,
  time: {
    title: 'Time',
    step: 'Step',
    stepText: 'Step runs the next event of the cluster in view, while time is paused.',
    pace: 'Pace',
    slower: 'Slower',
    faster: 'Faster',
    paceText: (pace: string): string => `${pace} of real time`,
  },
  showNames: 'Names on the wall',
  lock: 'Lock the class',
} as const;
