import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** Files that take over a minute. */
export const SLOW_TESTS = [
  'test/analysis/explanations.integration.test.ts',
  'test/analysis/fates-oracle.integration.test.ts',
  'test/analysis/journeys.integration.test.ts',
  'test/analysis/rules.integration.test.ts',
  'test/browser/absent-students.test.ts',
  'test/browser/beamer-slides.test.ts',
  'test/browser/canvas.test.ts',
  'test/browser/dashboard.test.ts',
  'test/browser/editor.test.ts',
  'test/browser/free-play.test.ts',
  'test/browser/give-lesson.test.ts',
  'test/browser/late-lecture.test.ts',
  'test/browser/learning-alone.test.ts',
  'test/browser/live-class-alone.test.ts',
  'test/browser/one-console.test.ts',
  'test/browser/pinned-picture.test.ts',
  'test/browser/player-sweep.test.ts',
  'test/browser/player.test.ts',
  'test/browser/practice-case.test.ts',
  'test/browser/regions.test.ts',
  'test/browser/scorm.test.ts',
  'test/browser/single-player.test.ts',
  'test/browser/storyboard.test.ts',
  'test/browser/three-meetings.test.ts',
  'test/browser/translated-course.test.ts',
  'test/browser/upgrade-mid-course.test.ts',
  'test/browser/upgrade.test.ts',
  'test/browser/wall-sweep.test.ts',
  'test/canvas/large-class.integration.test.ts',
  'test/challenges/solutions.integration.test.ts',
  'test/client/core-course.integration.test.ts',
  'test/client/drawn-lectures.integration.test.ts',
  'test/client/knowledge-in-lessons.integration.test.ts',
  'test/client/lobby-language.integration.test.ts',
  'test/client/real-room.integration.test.ts',
  'test/client/term-marks.integration.test.ts',
  'test/client/unruly-rounds.integration.test.ts',
  'test/practice/habits.integration.test.ts',
  'test/round/every-system.integration.test.ts',
  'test/round/mechanisms.integration.test.ts',
  'test/server/full-heap.integration.test.ts',
  'test/server/heavy-lessons.integration.test.ts',
  'test/teaching/every-lesson.test.ts',
  'test/teaching/languages.integration.test.ts',
  'test/teaching/noisy-class.integration.test.ts',
  'test/teaching/resume.integration.test.ts',
  'test/upgrade/commands.integration.test.ts',
  'test/upgrade/folder.integration.test.ts',
  'test/upgrade/redis.integration.test.ts',
];

const isSlow = ({ moduleId }: TestSpecification): boolean =>
  SLOW_TESTS.some((file) => moduleId.endsWith(`/${file}`));

/**
 * Starts the slow files first. In a fresh clone Vitest knows only the files' sizes, so a short file that plays a long
 * journey would run last, while the other cores are idle.
 */
export class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // Projects stay together, because a worker is reused only within one.
    const projects = Map.groupBy(await super.sort(files), ({ project }) => project);
    return [...projects.values()].flatMap((tests) =>
      tests.toSorted((a, b) => Number(isSlow(b)) - Number(isSlow(a))),
    );
  }
}
