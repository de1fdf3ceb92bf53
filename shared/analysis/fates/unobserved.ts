// An edit of a set, or a delete, can be lost without any lost disk or fast clock: a merge or a late copy undoes it. The
// next write then hides that. So such a request counts as replaced only if a snapshot has ruled the loss out.

import { groupBy } from '#shared/base/group-by.ts';
import { precedes, setFate, type Account, type Entry } from './account.ts';
import { isEdit } from './set.ts';

export function doubtUnobservedEdits({ all, observed }: Account): void {
  const resets = all.filter((write) => !isEdit(write) && write.action !== null);
  for (const edits of groupBy(all.filter(isEdit), ({ operation }) => operation.value).values()) {
    const writes = [...edits, ...resets].sort((a, b) => a.index - b.index);
    doubtUnobserved('add', writes, observed);
    doubtUnobserved('remove', writes, observed);
  }
}

export function doubtUnobservedDeletes({ all, observed }: Account): void {
  doubtUnobserved('delete', all, observed);
}

/** `writes`: those that decide one thing, such as whether a set has an item. Every other action undoes `action`. */
function doubtUnobserved(
  action: Entry['action'],
  writes: readonly Entry[],
  observed: Account['observed'],
): void {
  let oppositesAnsweredBy = -Infinity;
  for (const [position, write] of writes.entries()) {
    const { class: outcome, invoked, returned } = write.operation;
    if (write.action !== action) {
      // An unconfirmed write can arrive at any time.
      const answeredAt = outcome === 'ok' ? (returned ?? Infinity) : Infinity;
      oppositesAnsweredBy = Math.max(oppositesAnsweredBy, answeredAt);
      continue;
    }
    // An opposite request that overlapped it explains its absence at any time.
    const overlapsOpposite = oppositesAnsweredBy >= invoked;
    if (write.fate === 'replaced' && !overlapsOpposite && hasGapAfter(position, writes, observed))
      setFate(write, 'unknown');
  }
}

/** Whether a later write was sent without a snapshot, up to the first opposite one. */
function hasGapAfter(position: number, writes: readonly Entry[], observed: Account['observed']): boolean {
  const write = writes[position];
  for (
    let i = position + 1, next = writes[i];
    write !== undefined && next !== undefined;
    next = writes[++i]
  ) {
    if (precedes(write, next) && !observed.has(next.index)) return true;
    if (next.action !== write.action) return false;
  }
  return false;
}
