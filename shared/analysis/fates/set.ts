import { groupBy } from '#shared/base/group-by.ts';
import type { KeySnapshot } from '#shared/engine/api.ts';
import type { StoredValue, Value } from '#shared/sim/operation.ts';
import {
  isConfirmedAt,
  isFinal,
  precedes,
  replaceInOrder,
  setFate,
  type Account,
  type Entry,
} from './account.ts';
import { markSiblings, versionsIn, type Version } from './versions.ts';

type Context = {
  readonly account: Account;
  readonly snapshot: KeySnapshot;
  readonly versions: readonly Version[];
};

/** The rule for a set, such as a cart. An add or a remove is about its own item, whatever else its version held. */
export function setRule(account: Account, snapshot: KeySnapshot): void {
  const versions = versionsIn(account, snapshot);
  const wholeWrites = account.entries.filter((entry) => !isEdit(entry));
  replaceInOrder(wholeWrites, snapshot.at);
  // A merge is nobody's add or remove, so it excuses no loss.
  const resets = wholeWrites.filter(({ action }) => action !== null);
  for (const [item, edits] of groupBy(account.entries.filter(isEdit), ({ operation }) => operation.value)) {
    const writes = [...edits, ...resets].sort((a, b) => b.index - a.index);
    judgeItem(item, writes, { account, snapshot, versions });
  }
  markSiblings(versions);
}

export function isEdit({ action }: Entry): boolean {
  return action === 'add' || action === 'remove';
}

/** Whether a write would undo an edit. A merge undoes nothing. */
function isOpposite(write: Entry, edit: Entry): boolean {
  if (!isEdit(write)) return write.action !== null;
  return write.action !== edit.action && write.operation.value === edit.operation.value;
}

function hasItem(value: StoredValue, item: Value): boolean {
  return Array.isArray(value) ? value.includes(item) : value === item;
}

/** `writes`: those that decide whether the set has the item, newest first. */
function judgeItem(item: Value, writes: readonly Entry[], context: Context): void {
  const { account, snapshot } = context;
  const undoing: Record<'add' | 'remove', Entry[]> = { add: [], remove: [] };
  for (const entry of writes) {
    const { action } = entry;
    if ((action === 'add' || action === 'remove') && !isFinal(entry, account)) {
      const undo = undoing[action].findLast(
        (later) => precedes(entry, later) || (entry.fate !== 'unknown' && entry.operation.class !== 'ok'),
      );
      if (undo === undefined) judgeEdit(entry, item, writes, context);
      else setFate(entry, 'replaced', undo);
    }
    if (entry.fate === 'lost' || !isConfirmedAt(entry, snapshot.at)) continue;
    if (action !== 'add') undoing.add.push(entry);
    if (action !== 'remove') undoing.remove.push(entry);
  }
}

/** For an edit that no confirmed later one has undone. */
function judgeEdit(
  entry: Entry,
  item: Value,
  writes: readonly Entry[],
  { account, snapshot, versions }: Context,
): void {
  const isAdd = entry.action === 'add';
  const against = versions.filter(({ value }) => hasItem(value, item) !== isAdd);
  const isVisible = against.length < versions.length || (!isAdd && snapshot.mayBeAbsent);
  if (!isConfirmedAt(entry, snapshot.at)) {
    const isOnlyCause = (): boolean =>
      writes.every((other) => other === entry || (isEdit(other) && other.action !== entry.action)) &&
      (isAdd || writes.some((other) => isConfirmedAt(other, snapshot.at)));
    const isProven = isVisible && (entry.fate === 'kept' || (against.length === 0 && isOnlyCause()));
    return setFate(entry, isProven ? 'kept' : 'unknown');
  }
  if (isVisible) {
    const rival = against.find(({ copy }) => copy.values.some((value) => hasItem(value, item) === isAdd));
    return setFate(entry, rival === undefined ? 'kept' : 'conflicting', rival?.author);
  }
  // An opposite request that overlapped a slow edit may have been retired long ago.
  const opposite = account.all.findLast((other) => isOpposite(other, entry) && !precedes(other, entry));
  if (opposite !== undefined) setFate(entry, 'replaced', opposite);
  else if (snapshot.isComplete) setFate(entry, 'lost', against.at(-1)?.author);
}
