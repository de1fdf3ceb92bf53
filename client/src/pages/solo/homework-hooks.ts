import type { ProgressWarning } from './homework/progress.ts';
import type { LessonResult } from './homework/result-file.ts';

/** What a class reports when it is somebody's homework. */
export interface HomeworkHooks {
  readonly onresult: (result: LessonResult) => void;
  /** The student wants to see or hand in their results. */
  readonly onleave: () => void;
  readonly warning: () => ProgressWarning | null;
}
