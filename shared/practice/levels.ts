import * as v from 'valibot';

export const LEVELS = [1, 2, 3, 4] as const;
export type Level = (typeof LEVELS)[number];
export const TOP_LEVEL: Level = 4;
export const LevelSchema = v.picklist(LEVELS);

/** How far a learner has come in one skill. */
export type LevelProgress = {
  readonly level: Level;
  readonly isFinished: boolean;
  /** How many cases were answered. */
  readonly cases: number;
  /** How many of those answers were right. */
  readonly right: number;
};

export const FIRST_STANDING: LevelProgress = { level: 1, isFinished: false, cases: 0, right: 0 };

/** A right answer goes up one level, and a wrong one down one. A right answer at the top finishes the skill for good. */
export function standingAfter(
  { level, isFinished, cases, right }: LevelProgress,
  isRight: boolean,
): LevelProgress {
  const wanted = isRight ? level + 1 : level - 1;
  return {
    level: LEVELS.find((candidate) => candidate === wanted) ?? level,
    isFinished: isFinished || (isRight && level === TOP_LEVEL),
    cases: cases + 1,
    right: isRight ? right + 1 : right,
  };
}
