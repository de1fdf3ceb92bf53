/** How often one phone gets a frame while it awaits no answer, and is asked for its node's digest. Real milliseconds. */
export type Cadence = { readonly frameGapMs: number; readonly reportEveryMs: number };

/** A frame costs about the same however many inputs it has, so a class of more than 100 gets fewer and larger ones. */
const CLASS_FRAMES_PER_SECOND = 1000;
/** A phone carries its clock on between frames, but not for long. */
const FRAME_GAP_MAX_MS = 1000;
const CLASS_REPORTS_PER_SECOND = 30;
export const REPORT_EVERY_MIN_MS = 5000;

const RETAINED_INPUTS = { perPhone: 1000, perClass: 50_000 };

/**
 * How many inputs a feed retains. One cluster's nodes share their messages, but hundreds of small clusters do not, and
 * their nodes are cheap to send whole.
 */
export function retainedInputsFor(students: number, clusterNodes: number): number {
  const { perPhone, perClass } = RETAINED_INPUTS;
  return Math.min(perPhone, Math.max(perClass, perPhone * clusterNodes) / students);
}

/** `students`: in all clusters of the class. */
export function cadenceFor(students: number): Cadence {
  return {
    frameGapMs: Math.min(FRAME_GAP_MAX_MS, (1000 * students) / CLASS_FRAMES_PER_SECOND),
    reportEveryMs: Math.max(REPORT_EVERY_MIN_MS, (1000 * students) / CLASS_REPORTS_PER_SECOND),
  };
}
