import { FIRST_STANDING, LEVELS, type LevelProgress } from '#shared/practice/levels.ts';
import { skillTitle, type SkillId } from '#shared/practice/skill-ids.ts';
import { inEnglish } from '#shared/text/catalogue.ts';
import { skillPartId } from '#client/src/features/practice/course-skills.ts';
import type { LessonResult } from '#client/src/features/results/result-file.ts';

/** Results of different versions are kept apart. Other cases do not make another skill, so a new generator keeps this. */
const SKILL_VERSION = '1';

export function skillResultOf(skill: SkillId, { level, cases, isFinished }: LevelProgress): LessonResult {
  return {
    id: skillPartId(skill),
    title: inEnglish(() => skillTitle(skill)),
    version: SKILL_VERSION,
    isFinished,
    questions: [],
    practice: { level, cases },
  };
}

/** Where a student continues who has only their result, as on another device. */
export function standingFrom(result: LessonResult | undefined): LevelProgress {
  if (result?.practice === undefined) return FIRST_STANDING;
  const { level, cases } = result.practice;
  return {
    ...FIRST_STANDING,
    level: LEVELS.find((known) => known === level) ?? FIRST_STANDING.level,
    cases,
    isFinished: result.isFinished,
  };
}
