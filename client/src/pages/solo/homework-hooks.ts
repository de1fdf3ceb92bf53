import type { ProgressWarning } from './homework/progress.ts';
import type { LessonResult } from '#client/src/features/results/result-file.ts';

/** What a class reports when it is somebody's homework. */
export interface HomeworkHooks {
  readonly onresult: (result: LessonResult) => void;
  /** The student wants to see or hand in their results. */
  readonly onleave: () => void;
  /** The IDs of the assigned lessons, live rounds or skills, in order. Empty if the homework is one lesson. */
  readonly parts: readonly string[];
  readonly isFinished: (part: string) => boolean;
  /** The student goes straight to another of them. */
  readonly onopen: (part: string) => void;
  readonly warning: () => ProgressWarning | null;
}
