import * as v from 'valibot';
import { Count } from './event.ts';

/** A recording's ID, as used in URLs and file names. */
export const RecordingId = v.pipe(v.string(), v.regex(/^[A-Za-z0-9-]{1,64}$/));

/** Counts of writes by outcome. `lost`: successful writes for which no replica holds the value or a newer one. */
export const Writes = v.strictObject({ ok: Count, fail: Count, info: Count, lost: Count });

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
