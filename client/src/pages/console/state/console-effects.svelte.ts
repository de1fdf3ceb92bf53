import { untrack } from 'svelte';
import { announce } from '#client/src/ui/announce.svelte.ts';
import { LineReader, spokenLineOf } from '#client/src/live/line-reader.ts';
import { FaultAnnouncer } from './fault-announcer.ts';
import type { ClusterConsole } from './cluster-console.svelte.ts';
import { announcementText } from './announcement-text.ts';

/**
 * Starts the background effects for the cluster in view: analysis, key moments, the narrative and announcements. Call it inside
 * an effect; they stop when that effect is destroyed.
 */
export function startConsoleEffects(clusterConsole: ClusterConsole): void {
  const announcer = new FaultAnnouncer();
  const lineReader = new LineReader();

  $effect(() => {
    const { situation, simulation } = clusterConsole.live;
    if (situation === null || simulation === null) return;
    untrack(() => {
      clusterConsole.judge.observe(simulation, situation, clusterConsole.live.catchingUp);
      clusterConsole.moments.observe(
        simulation,
        clusterConsole.live.entries,
        clusterConsole.narrative.current.lines,
      );
    });
  });
  $effect(() => {
    const { since, backfill } = clusterConsole.judge;
    const { recalled } = backfill;
    if (since === null || recalled === null) return;
    const until = Math.min(since, recalled.until);
    untrack(() => {
      clusterConsole.moments.backfill(recalled.entries, until);
      clusterConsole.narrative.backfill(recalled);
    });
  });
  $effect(() => {
    const { narrative, judge, classroom } = clusterConsole;
    const needsNarrative = classroom.lesson === null || classroom.showsAllControls;
    const isTold = needsNarrative && classroom.summary?.ended !== true;
    if (isTold && narrative.hasGap && judge.since !== null) untrack(() => clusterConsole.backfill());
  });
  $effect(() => {
    const { situation, now } = clusterConsole.live;
    const { faults, leader } = clusterConsole;
    const paused = clusterConsole.class?.held ?? false;
    if (situation === null) return;
    const texts = announcer.read({ faults, leader, paused }, now).map(announcementText);
    // The narrator names raw keys and requests. A board has its own headline, which is a live region here.
    const isNarrated = clusterConsole.classroom.roundMode === 'plain';
    const line = isNarrated ? clusterConsole.narrative.current.lines.at(-1) : undefined;
    const narration = line === undefined ? null : lineReader.read(spokenLineOf(line), now);
    if (narration !== null) texts.push(narration);
    // A wall on this screen speaks for itself.
    if (texts.length > 0 && !clusterConsole.classroom.isPresenting) announce(texts.join(' '));
  });
}
