import type { PaintingStep } from '#shared/boards/canvas/painting-steps.ts';
import { findLiveRound, JOINING_MINUTES, roundBefore } from '#shared/lessons/courses.ts';
import { LESSON_SUMMARIES } from '#shared/lessons/summaries.ts';
import { plansBefore } from './built-in-plans.ts';
import { stepsOf } from './rows.ts';
import type { PlanItem, TeachingPlan } from './teaching-plan.ts';

const QUESTION_MINUTES = 3;
/** The first round also has the warm-up, and explains the cut. */
const FIRST_ROUND_MINUTES = 4;
/** Like the minutes of the other rounds, they follow from the teaching notes: see `LIVE_ROUNDS`. */
const STEP_MINUTES: Readonly<Record<PaintingStep, number>> = {
  'quorum-loss': 5,
  'split-brain': 5,
  merge: 10,
  compare: 6,
};

/** What a class has had, as in `ClassProgress`: rounds and lessons, and the set-ups of the live class. */
export type PartsHad = { readonly given: readonly string[]; readonly revealedSetups: readonly string[] };

const NOTHING: PartsHad = { given: [], revealedSetups: [] };

/** What a class will have had when it reaches the item at `index`, including the plans that precede this one. */
export function partsHadBefore(plan: TeachingPlan, index: number, had: PartsHad = NOTHING): PartsHad {
  const earlier = [...plansBefore(plan).flatMap(({ items }) => items), ...plan.items.slice(0, index)];
  const setups = earlier.flatMap(stepsOf).filter((step) => step !== 'compare');
  return {
    given: [...had.given, ...earlier.flatMap((item) => ('part' in item ? item.part : []))],
    revealedSetups: [...had.revealedSetups, ...setups],
  };
}

/** Whether a lesson leaves out what its live round has covered. Of the live class, only round 1 covers anything. */
export function followsItsRound(lesson: unknown, { given, revealedSetups }: PartsHad): boolean {
  const round = roundBefore(lesson);
  if (round === null) return false;
  return round.id === 'live-class' ? revealedSetups.includes(round.setup) : given.includes(round.id);
}

/** The minutes of each item, which depend on what comes before it. */
export function itemMinutes(plan: TeachingPlan, had: PartsHad = NOTHING): number[] {
  return plan.items.map((item, index) => minutesAfter(item, partsHadBefore(plan, index, had)));
}

/** It includes the time to join. */
export function planMinutes(plan: TeachingPlan, had: PartsHad = NOTHING): number {
  return itemMinutes(plan, had).reduce((sum, minutes) => sum + minutes, JOINING_MINUTES);
}

/** The minutes of an item for a class that has had these parts. */
export function minutesAfter(item: PlanItem, had: PartsHad): number {
  if (item.kind === 'pause' || item.kind === 'own-lesson') return item.minutes;
  if (item.minutes !== undefined) return item.minutes;
  switch (item.kind) {
    case 'round': {
      if (item.part !== 'live-class') return findLiveRound(item.part)?.minutes ?? 0;
      const introduction = had.given.includes(item.part) ? 0 : FIRST_ROUND_MINUTES;
      return stepsOf(item).reduce((sum, step) => sum + STEP_MINUTES[step], introduction);
    }
    case 'lesson': {
      const { minutes = 0, minutesAfterRound = minutes } =
        LESSON_SUMMARIES.find(({ id }) => id === item.part) ?? {};
      return followsItsRound(item.part, had) ? minutesAfterRound : minutes;
    }
    case 'case':
    case 'question':
      return QUESTION_MINUTES;
  }
}
