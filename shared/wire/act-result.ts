import * as v from 'valibot';
import { Count } from './event.ts';

/** A recording's ID, as used in URLs and file names. */
export const RecordingId = v.pipe(v.string(), v.regex(/^[A-Za-z0-9-]{1,64}$/));

/** Counts of writes by Jepsen's classes. */
export const Writes = v.strictObject({
  ok: Count,
  fail: Count,
  info: Count,
  /** Those of `fail` that went unanswered, and were not refused. Results of 3.0 and before lack it. */
  abandoned: v.optional(Count),
  /** Successful writes for which no replica holds the value or a newer one. */
  lost: Count,
});
export type Writes = v.InferOutput<typeof Writes>;

/** The counts under the names that screens give them. Without `abandoned`, only the sum of the middle two is right. */
export function namedWrites({ ok, fail, info, abandoned = 0, lost }: Writes) {
  return { ok, refused: fail - abandoned, unanswered: info + abandoned, lost };
}

/** The results of one system's clusters in a finished act. `recording`: that of the first cluster. */
export const ActResult = v.strictObject({
  system: v.string(),
  workload: v.string(),
  clusters: Count,
  recording: RecordingId,
  writes: Writes,
  conflicts: Count,
});
export type ActResult = v.InferOutput<typeof ActResult>;

/** Whether nobody wrote in an act, as in a lobby. */
export function isIdleAct(results: readonly ActResult[]): boolean {
  return results.every(({ writes: { ok, fail, info } }) => ok + fail + info === 0);
}
