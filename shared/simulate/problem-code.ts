/**
 * What is wrong with a script or a lesson, for a program that words it in its own terms, as the editor does. A problem
 * without a code has only its message. Times are in milliseconds, and steps are indexes into the script's.
 */
export type ProblemCode =
  | { readonly code: 'empty' }
  | { readonly code: 'empty-list' }
  | { readonly code: 'too-long'; readonly length: number; readonly max: number }
  | { readonly code: 'too-small'; readonly value: number; readonly min: number }
  | { readonly code: 'too-large'; readonly value: number; readonly max: number }
  | { readonly code: 'unsupported-action'; readonly system: string; readonly action: string }
  /** A step comes after the end of its run. */
  | { readonly code: 'after-end'; readonly end: number }
  /** A scene must end after the previous scene of its run, and no later than the run. */
  | { readonly code: 'scene-end'; readonly value: number; readonly after: number; readonly max: number }
  /** A recap shows more of the class's run than has been played. */
  | { readonly code: 'not-played-yet'; readonly played: number }
  | { readonly code: 'step-not-shown'; readonly step: number };
