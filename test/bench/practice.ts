import { drawCase, rememberCase } from '#shared/practice/cases.ts';
import { LEVELS } from '#shared/practice/levels.ts';
import { range } from '#shared/practice/lists.ts';
import { SKILL_IDS, type SkillId } from '#shared/practice/skill-ids.ts';
import { percentile, row, timed } from './measure.ts';
import type { Bench } from './report.ts';

const DRAWS_PER_LEVEL = 1000;
const TARGET_MS = 20;

/** How long a learner waits for the next case. */
export const practice: Bench = {
  name: 'practice',
  text: `Drawing a practice case that avoids the recent ones: p99 of ${DRAWS_PER_LEVEL} at each skill's slowest level; CPU time`,
  run: () => SKILL_IDS.map((skill) => row(skill, slowestLevel(skill), 'ms', `target ${TARGET_MS}`)),
};

/** Staying at one level is the worst case, because a small level runs out of new cases. */
function slowestLevel(skill: SkillId): number {
  const percentiles = LEVELS.map((level) => {
    let recent: number[] = [];
    const times = range(1, DRAWS_PER_LEVEL).map(
      (seed) => timed(() => (recent = rememberCase(recent, drawCase(skill, level, seed, recent)))).processor,
    );
    return percentile(times, 0.99);
  });
  return Math.max(...percentiles);
}
