import { equal } from '../../base/json.ts';
import type { Change } from './copy-history.ts';

/**
 * Whether a key's `ids` name its versions. Some systems label a whole node instead, so that a label stays while the
 * value changes, or the other way round.
 */
export function hasVersionLabels(changes: readonly Change[]): boolean {
  const seen = new Set<string>();
  return changes.every(({ before, after }) => {
    const label = after.ids.join();
    const isNew = !seen.has(label);
    seen.add(label);
    if (before?.values?.length !== 1 || after.values?.length !== 1) return true;
    const isSameLabel = equal(before.ids, after.ids);
    return equal(before.values, after.values) ? isSameLabel || !isNew : !isSameLabel;
  });
}
