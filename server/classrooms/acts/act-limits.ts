import type { Refusal } from '#shared/wire/refusals.ts';
import { refusal } from '#server/clusters/recording/request-result.ts';
import type { ActHistory } from '../state/act-history.ts';

export const ACTS_MAX = 100;

/** Past this size of its file, a class begins no more acts. Votes, corrections and erasures are always stored. */
const CLASS_MB_MAX = 24;

/** Why a class cannot begin another act; null if it can. */
export function refusalOfNextAct(history: ActHistory, hasMemory: () => boolean): Refusal | null {
  if (history.number >= ACTS_MAX) {
    const message = `a classroom can have at most ${ACTS_MAX} acts: open a new classroom`;
    return refusal('refused', message, 'too-many-acts', { max: ACTS_MAX });
  }
  if (!hasMemory()) {
    const message = 'the server is short of memory: try again in a minute';
    return refusal('refused', message, 'out-of-memory');
  }
  if (history.isLargerThan(CLASS_MB_MAX * 1_000_000)) {
    const message = `the classroom has reached its limit of ${CLASS_MB_MAX} MB of lessons and answers: open a new classroom`;
    return refusal('refused', message, 'class-too-large', { max: CLASS_MB_MAX });
  }
  return null;
}
