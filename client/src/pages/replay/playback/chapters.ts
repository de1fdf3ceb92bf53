import { isBreaking } from '#shared/analysis/control/controls.ts';
import { taskNumber } from '#shared/boards/canvas/regions/setups.ts';
import type { Entry } from '#shared/engine/command.ts';
import type { Chapter } from '#shared/story/model.ts';
import { isActChapter, scopeOfChapter } from '#shared/story/chapter-scope.ts';
import { senderOf, type RoundScope } from '#shared/story/round-scope.ts';
import { isOfRegions } from '#client/src/features/boards/canvas/comparison/comparison-text.ts';
import { roundName } from '#client/src/features/round/round-title.ts';
import { predictionSteps } from '#client/src/features/story/prediction-steps.ts';
import { sectionsOf } from '#client/src/features/story/sections.ts';
import type { Section } from '#client/src/features/story/step.ts';
import type { LoadedStory } from '#client/src/features/story/story-loader.svelte.ts';
import { t } from '../messages.ts';
import type { Span } from './active-time.ts';

/** A part of the timeline: a chapter of a story, or a recording that has none. */
export type PlayerChapter = Pick<
  Section,
  'id' | 'title' | 'textScope' | 'steps' | 'own' | 'chapter' | 'questions'
> & {
  /** For the timeline. */
  readonly shortTitle: string;
  /** Null if it has nothing to play. */
  readonly recording: string | null;
  /** Null if it covers its whole recording. */
  readonly scope: RoundScope | null;
  /** The part of the recording to play, if it does not follow from the other chapters. */
  readonly span?: Span;
};

export function chaptersOf(loaded: LoadedStory): PlayerChapter[] {
  return sectionsOf(loaded).map((section) => {
    const { chapter, own } = section;
    const isPlayable =
      chapter !== null && isActChapter(chapter) && chapter.kind !== 'comparison' && chapter.state !== 'gone';
    return {
      ...section,
      steps: [...predictionSteps(section), ...section.steps],
      shortTitle: (chapter && shortTitleOf(chapter)) ?? section.title,
      // A link to a student's story opens no recording.
      recording: isPlayable && loaded.linkKey === undefined ? (own?.recording ?? chapter.recording) : null,
      scope: chapter && scopeOfChapter(chapter),
    };
  });
}

/** A recording without a story. */
export function plainChapter(recording: string, title: string): PlayerChapter {
  return {
    id: recording,
    title,
    shortTitle: title,
    steps: [],
    questions: [],
    own: null,
    chapter: null,
    recording,
    scope: null,
  };
}

/** Null where the title has to tell it from similar chapters. */
function shortTitleOf(chapter: Chapter): string | null {
  if (chapter.kind === 'comparison' && !isOfRegions(chapter.comparison.runs)) return t('chapter.comparison');
  if (chapter.kind !== 'round' || chapter.setup === null) return null;
  if (chapter.attempt > 1 || chapter.cluster !== null || chapter.whatIf !== undefined) return null;
  return chapter.task === undefined
    ? roundName(chapter.setup)
    : t('chapter.task', { number: taskNumber(chapter.task.id) });
}

/** Divides a recording among its chapters, in their order. */
export function spansOf(chapters: readonly PlayerChapter[], entries: readonly Entry[], end: number): Span[] {
  let from = 0;
  return chapters.map((chapter, index) => {
    const isLast = index === chapters.length - 1;
    const until = Math.max(from, isLast ? end : Math.min(end, endOf(chapter, entries)));
    const span = chapter.span ?? { from, until };
    from = Math.min(end, until + 1);
    return span;
  });
}

function endOf({ steps, scope }: PlayerChapter, entries: readonly Entry[]): number {
  const times = [...steps.map(({ at }) => at), scope?.revealedAt].filter((at) => typeof at === 'number');
  if (times.length > 0 || scope === null) return Math.max(0, ...times);
  // Without the time of its reveal, a round lasts until the next one begins.
  const last = entries.findLastIndex((entry) => senderOf(entry, scope) !== null);
  const next = entries.slice(last + 1).find(({ command }) => isBreaking(command));
  const nextRequest = entries.slice(last + 1).find(({ ref }) => ref?.startsWith('board-'));
  return Math.min(next?.at ?? Infinity, nextRequest?.at ?? Infinity) - 1;
}
