import { checkFile } from '#shared/checker/check-file.ts';
import type { Consistency } from '#shared/checker/consistencies.ts';

/** What `check` says of a file. */
export function judged(text: string, consistency: Consistency = 'linearizable') {
  return checkFile(text, { model: null, consistency }).judgement;
}
