import { untrack } from 'svelte';
import { announce } from '../../../ui/announce.svelte.ts';
import { Announcer } from './announcer.ts';
import type { Desk } from './desk.svelte.ts';
import { newsText } from '../words.ts';

/**
 * Attends to the cluster in view without being asked: judges, remembers moments, says aloud what is new, and ticks off
 * the checklist; after the class sums up. To be called in an effect, with which all of it ends.
 */
export function attend(desk: Desk): void {
  const announcer = new Announcer();
  const { classroom } = desk;
  const isSummedUp = $derived(
    classroom.news !== null && classroom.news.ended && classroom.news.past.length === classroom.news.act,
  );

  $effect(() => {
    const { situation, simulation } = desk.watch;
    if (situation === null || simulation === null) return;
    untrack(() => {
      desk.judge.look(simulation, situation, desk.watch.catchingUp);
      desk.moments.look(simulation, desk.watch.entries);
    });
  });
  $effect(() => {
    const { since, recollection } = desk.judge;
    const { recalled } = recollection;
    if (since === null || recalled === null) return;
    const until = Math.min(since, recalled.until);
    untrack(() => desk.moments.recall(recalled.moments, until));
  });
  $effect(() => {
    const { situation, now } = desk.watch;
    const { faults, leader } = desk;
    const held = desk.class?.held ?? false;
    if (situation === null) return;
    const news = announcer.read({ faults, situation, leader, held }, now);
    if (news.length > 0) announce(news.map(newsText).join(' '));
  });
  $effect(() => {
    const { here } = desk.attendance;
    const groups = desk.groups.filter((group) => group.nodes.length > 0).length;
    const hasCut = desk.faults.some(({ what }) => what.kind === 'cut' || what.kind === 'isolate');
    const act = classroom.news?.act ?? 1;
    untrack(() => classroom.checklist.watch({ students: here, groups, hasCut, act }));
  });
  $effect(() => {
    if (isSummedUp) untrack(() => (classroom.panels.stage = 'results'));
  });
}
