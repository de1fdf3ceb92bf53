import { scenesFor, type CaptionedScene, type Captions } from '#shared/teaching/planning/captions.ts';
import type { ReplayRun } from './replay-run.svelte.ts';

/** The lesson's scenes that a recording has played to their end. A cluster may have been stopped in one. */
export function playedScenes(captions: Captions | null, { recording, end }: ReplayRun): CaptionedScene[] {
  return captions === null ? [] : scenesFor(captions, recording.entries).filter(({ until }) => until <= end);
}

/** Steps at `until` belong to the next scene. */
export function lastMomentOf({ until }: CaptionedScene, end: number): number {
  return until >= end ? end : Math.max(0, until - 1);
}

/** The index of the scene that is playing at a time; `scenes.length` after the last. */
export function sceneAt(scenes: readonly CaptionedScene[], at: number, end: number): number {
  const index = scenes.findIndex((scene) => at <= lastMomentOf(scene, end));
  return index === -1 ? scenes.length : index;
}
