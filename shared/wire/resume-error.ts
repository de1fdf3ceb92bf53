import * as v from 'valibot';

/** Why an unfinished class cannot resume. `line`: a line of its recording, counted from 1. */
export const ResumeError = v.variant('kind', [
  v.object({ kind: v.literal('damaged'), line: v.pipe(v.number(), v.safeInteger(), v.minValue(1)) }),
  /** Made by another version of the program. */
  v.object({ kind: v.literal('version') }),
  /** The file holds the recording of another class. */
  v.object({ kind: v.literal('swapped') }),
  /** The file cannot be opened for writing. */
  v.object({ kind: v.literal('unwritable') }),
  /** The list of its people cannot be read. */
  v.object({ kind: v.literal('people') }),
  /** The recording is intact, but cannot be replayed. */
  v.object({ kind: v.literal('unplayable') }),
]);
export type ResumeError = v.InferOutput<typeof ResumeError>;
