import type { ClassSpec } from '../solo-class.svelte.ts';
import type { LessonResult } from '#client/src/features/results/result-file.ts';

/** Why results are not where they should be. All but `unstored` occur only in a SCORM package. */
export type ProgressWarning =
  | 'unstored'
  | 'noCourseSite'
  | 'noCredit'
  | 'offline'
  | 'reopen'
  | 'reopenWithoutBackup';

/** Where a student's results are kept: in this browser, or in the course site that launched a SCORM package. */
export interface Progress {
  /** By lesson key. */
  readonly results: Readonly<Record<string, LessonResult | undefined>>;
  readonly warning: ProgressWarning | null;
  /** Leaving the page now would lose answers. */
  readonly isAtRisk: boolean;
  record(key: string, result: LessonResult): void;
  /** The student has left a lesson for the list of results. */
  leave(): void;
  /** The key under which the browser keeps something of this student's, apart from other students'. */
  ownKey(key: string): string;
  /** This student's own run of a class. */
  ownClass(spec: ClassSpec): ClassSpec;
}
