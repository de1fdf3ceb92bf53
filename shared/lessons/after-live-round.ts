import { lookUp } from '#shared/base/table.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { minutesOf } from '#shared/teaching/planning/minutes.ts';
import { slideId } from '#shared/teaching/slide-spec.ts';
import { allSlides } from '#shared/teaching/slides/outline.ts';
import { staleReadGoal } from './05-both-said-yes.ts';
import { failedReadGoal } from './34-quorums-by-hand.ts';
import { survivingAddGoal } from './35-merging-by-hand.ts';
import { withOwnPuzzle } from './36-could-one-copy.ts';
import { wordsAfterLiveRound } from './english/after-live-round.ts';
import type { LessonId } from './records.ts';

/** The votes that each round replaces. The full lessons keep them, because homework and slide links need them. */
const CHANGES: Readonly<Partial<Record<LessonId, (full: Lesson) => Partial<Lesson>>>> = {
  // The class has already lost a majority, by switching nodes off.
  '01-who-may-write': () => ({ apply: undefined }),
  // It has counted its stale reads.
  '36-could-one-copy': ({ slides = [] }) => ({ slides: withOwnPuzzle(slides) }),
  // It has seen a read for a majority go unanswered, and now finds what another quorum costs.
  '34-quorums-by-hand': failedReadGoal,
  // It knows what an own copy answers, and now causes that with requests of its own.
  '05-both-said-yes': () => staleReadGoal,
  // It has changed a cart on both sides of a partition, and now does so with tags.
  '35-merging-by-hand': survivingAddGoal,
  // It has chosen CP or AP for each feature.
  '23-one-shop-two-stores': ({ slides = [] }) => ({
    slides: slides.slice(slides.findIndex(({ kind }) => kind === 'scene')),
  }),
};

/** A built-in lesson as it is given after the live round that opens its class of the core course. */
export function afterLiveRound(full: Lesson): Lesson {
  const lesson = { ...full, ...lookUp(CHANGES, full.id)?.(full) };
  const { slides = [], apply } = lesson;
  const reworded = lookUp(wordsAfterLiveRound, full.id) ?? {};
  const texts = allSlides(lesson, slides)
    .map(slideId)
    .map((id) => [id, { ...full.words.slides?.[id], ...reworded.slides?.[id] }] as const);
  return {
    ...lesson,
    minutes: minutesOf(lesson, slides),
    words: {
      ...full.words,
      ...reworded,
      slides: Object.fromEntries(texts),
      apply: apply && full.words.apply,
    },
  };
}
