import { untrack } from 'svelte';
import { announce } from '../../../ui/announce.svelte.ts';
import { Announcer } from './announcer.ts';
import type { ClusterConsole } from './cluster-console.svelte.ts';
import { announcementText } from '../words.ts';

/**
 * Starts the background effects for the cluster in view: analysis, key moments, announcements, the checklist, and
 * showing the results after the class. Call it inside an effect; they stop when that effect is destroyed.
 */
export function startConsoleEffects(clusterConsole: ClusterConsole): void {
  const announcer = new Announcer();
  const { classroom } = clusterConsole;
  const hasFinalResults = $derived(
    classroom.summary !== null &&
      classroom.summary.ended &&
      classroom.summary.past.length === classroom.summary.act,
  );

  $effect(() => {
    const { situation, simulation } = clusterConsole.live;
    if (situation === null || simulation === null) return;
    untrack(() => {
      clusterConsole.judge.observe(simulation, situation, clusterConsole.live.catchingUp);
      clusterConsole.moments.observe(simulation, clusterConsole.live.entries);
    });
  });
  $effect(() => {
    const { since, backfill } = clusterConsole.judge;
    const { recalled } = backfill;
    if (since === null || recalled === null) return;
    const until = Math.min(since, recalled.until);
    untrack(() => clusterConsole.moments.backfill(recalled.moments, until));
  });
  $effect(() => {
    const { situation, now } = clusterConsole.live;
    const { faults, leader } = clusterConsole;
    const paused = clusterConsole.class?.held ?? false;
    if (situation === null) return;
    const announcements = announcer.read({ faults, situation, leader, paused }, now);
    if (announcements.length > 0) announce(announcements.map(announcementText).join(' '));
  });
  $effect(() => {
    const { here } = clusterConsole.attendance;
    const groups = clusterConsole.groups.filter((group) => group.nodes.length > 0).length;
    const hasCut = clusterConsole.faults.some(({ what }) => what.kind === 'cut' || what.kind === 'isolate');
    const act = classroom.summary?.act ?? 1;
    untrack(() => classroom.checklist.watch({ students: here, groups, hasCut, act }));
  });
  $effect(() => {
    if (hasFinalResults) untrack(() => (classroom.panels.stage = 'results'));
  });
}
