import type { ChangeOutcome } from '#shared/what-if/compare-runs.ts';
import { t } from '../messages.ts';
import type { PlayerChapter } from '../playback/chapters.ts';
import { Playback } from '../playback/playback.svelte.ts';
import { sourceOf } from '../playback/stored-recordings.svelte.ts';
import { openRecording } from '../run/open.ts';

/** A changed run opens this long before its first change. Virtual milliseconds. */
const LEAD_MS = 2000;

/** Plays a changed run of the chapter that `original` shows, from `at` if that is given. Null if it has no recording. */
export function versionOf(original: Playback, outcome: ChangeOutcome, at: number | null): Playback | null {
  if (outcome.recording === null) return null;
  const { chapter, track } = original;
  const opened = openRecording(outcome.recording, null);
  const span = { from: track.footage?.from ?? 0, until: opened.run?.end ?? 0 };
  const chapters: PlayerChapter[] = [
    {
      ...chapter,
      title: `${t('yourVersion')} · ${chapter.title}`,
      steps: [],
      own: null,
      // A round's stored findings do not hold for it, but a shop's design does.
      chapter: chapter.chapter?.kind === 'board' ? chapter.chapter : null,
      scope: chapter.scope && { ...chapter.scope, revealedAt: null },
      span,
    },
  ];
  const start = { recording: chapter.recording ?? '', at: at ?? Math.max(span.from, outcome.from - LEAD_MS) };
  return new Playback(() => chapters, sourceOf(opened), start);
}
