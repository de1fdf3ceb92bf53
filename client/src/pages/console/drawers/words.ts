import { spacetimeWords } from '../../../diagrams/spacetime/words.ts';
import { judgeWords } from '../../../features/analysis/words.ts';
import { momentWords } from '../../../text/moments.ts';
import { actWords } from '../acts/words.ts';
import type { DrawerName, Panel } from '../state/drawer.svelte.ts';

/** Text for the dashboard's drawers. */
export const drawerWords = {
  names: { faults: 'More faults', people: 'People', check: 'Check this run' } satisfies Record<
    DrawerName,
    string
  >,
  tabs: {
    cut: 'Cut',
    quality: 'Slow or lossy',
    node: 'Node',
    groups: 'Groups',
    advanced: 'Advanced',
    people: 'Students',
    clusters: actWords.clusters.title,
    judge: judgeWords.title,
    operations: 'Requests',
    moments: momentWords.title,
    diagram: spacetimeWords.title,
    results: actWords.results,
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
  lock: 'Lock the classroom',
} as const;
