import { checkParts } from '#shared/checker/check.ts';
import type { Consistency } from '#shared/checker/consistencies.ts';
import { partsOf } from '#shared/checker/parts.ts';
import { withPositionUnit, readHistory } from '#shared/checker/read-history.ts';

/** What `check` says of a file. */
export function judged(text: string, consistency: Consistency = 'linearizable') {
  const { lines, unit } = readHistory(text);
  return checkParts(
    withPositionUnit(unit, () => partsOf(lines)),
    consistency,
  );
}
