import { canonical } from '#shared/base/json.ts';
import { groupBy } from '#shared/base/group-by.ts';
import type { KeySnapshot } from '#shared/engine/api.ts';
import type { StoredValue } from '#shared/sim/operation.ts';
import { OPENING_BALANCE, OPENING_STOCK } from '#shared/workloads/programs.ts';
import {
  isConfirmedAt,
  isSameSide,
  precedes,
  replaceInOrder,
  setFate,
  type Account,
  type Entry,
} from './account.ts';
import { markSiblings, valueWritten, versionsIn, type Version } from './versions.ts';

/** A quantity to which each of `changes` should have contributed. */
type Total = {
  readonly changes: readonly Entry[];
  readonly amountOf: (change: Entry) => number;
  readonly measure: (value: StoredValue) => number;
};

/** The rule for a number that requests add to or take from: likes, stock, an account. */
export function counterRule(account: Account, snapshot: KeySnapshot): void {
  judgeTotals(account, snapshot, counterTotals(account, snapshot));
}

function counterTotals(account: Account, snapshot: KeySnapshot): Total[] {
  const changes = account.entries.filter(isChange);
  const has = (wanted: Entry['action']): boolean => changes.some(({ action }) => action === wanted);
  const opening = has('transfer') ? OPENING_BALANCE : has('take') ? OPENING_STOCK : 0;
  const amountOf = ({ action, operation: { key, value } }: Entry): number =>
    (action === 'increment' || key !== snapshot.key ? 1 : -1) * Number(value ?? 1);
  return [{ changes, amountOf, measure: (value) => Number(value ?? opening) }];
}

/** The rule for a list, which should hold each item as often as it was appended. */
export function listRule(account: Account, snapshot: KeySnapshot): void {
  judgeTotals(account, snapshot, listTotals(account));
}

function listTotals(account: Account): Total[] {
  const appends = groupBy(account.entries.filter(isChange), ({ operation }) => operation.value);
  return [...appends].map(([item, changes]): Total => {
    const measure = (value: StoredValue): number => [value].flat().filter((one) => one === item).length;
    return { changes, amountOf: () => 1, measure };
  });
}

/**
 * Copies that disagree cannot be audited, and some never agree again. A change stays `kept` only while they hold enough
 * for all such changes. Siblings and the sides of a partition may each hold different ones.
 */
export function doubtUncoveredChanges(account: Account, snapshot: KeySnapshot): void {
  const { copies, isPartitioned } = snapshot;
  const isReset = (write: Entry): boolean => !isChange(write) && write.operation.kind !== 'merge';
  if (account.all.some(isReset)) return;
  const isList = account.all.some(({ action }) => action === 'append');
  const areSeparate = isPartitioned || copies.some(({ values }) => values.length > 1);
  for (const { changes, amountOf, measure } of isList
    ? listTotals(account)
    : counterTotals(account, snapshot)) {
    // An account both gains and loses, so its balance sets no limit.
    if (new Set(changes.map((change) => Math.sign(amountOf(change)))).size > 1) continue;
    const kept = changes.filter(({ fate }) => fate === 'kept');
    const needed = kept.reduce((sum, change) => sum + Math.abs(amountOf(change)), 0);
    const shown = copies.flatMap(({ values }) =>
      values.map((value) => Math.abs(measure(value) - measure(null))),
    );
    const held = areSeparate ? shown.reduce((sum, amount) => sum + amount, 0) : Math.max(0, ...shown);
    if (held < needed) for (const change of kept) setFate(change, 'unknown');
  }
}

function isChange({ action }: Entry): boolean {
  return action === 'increment' || action === 'take' || action === 'transfer' || action === 'append';
}

function judgeTotals(account: Account, snapshot: KeySnapshot, totals: readonly Total[]): void {
  const { at } = snapshot;
  const versions = versionsIn(account, snapshot);
  // Like a set's, a number's merge excuses no loss.
  const wholeWrites = account.entries.filter((entry) => !isChange(entry));
  const resets = wholeWrites.filter(({ operation }) => operation.kind !== 'merge');
  replaceInOrder(wholeWrites, at);
  const reset = resets.at(-1);
  const isReset = (change: Entry): boolean =>
    reset !== undefined && isConfirmedAt(reset, at) && precedes(change, reset);
  for (const change of totals.flatMap(({ changes }) => changes)) {
    if (!isConfirmedAt(change, at) || change.fate === 'lost' || change.fate === 'replaced') continue;
    if (isReset(change)) setFate(change, 'replaced', reset);
    else setFate(change, 'kept');
  }
  markSiblings(versions);
  const hasKnownStart =
    reset === undefined ||
    (isConfirmedAt(reset, at) && resets.every((one) => one === reset || precedes(one, reset)));
  if (!hasKnownStart || !haveConverged(snapshot, versions)) return;
  for (const total of totals) {
    const changes = total.changes.filter((change) => !isReset(change));
    audit({ ...total, changes }, versions[0], reset, at);
  }
}

/** Equal numbers on two sides may be sums of different requests. A CRDT has no label that would show it. */
function haveConverged({ isComplete, isPartitioned }: KeySnapshot, versions: readonly Version[]): boolean {
  const [first] = versions;
  return (
    isComplete &&
    (first === undefined || (!isPartitioned && versions.length === 1 && first.copy.version !== ''))
  );
}

/** Compares the stored total with the confirmed changes, and finds the ones that are missing from it. */
function audit(total: Total, version: Version | undefined, reset: Entry | undefined, at: number): void {
  const { changes, amountOf, measure } = total;
  const sumOf = (some: readonly Entry[]): number => some.reduce((sum, change) => sum + amountOf(change), 0);
  const isDue = (change: Entry): boolean =>
    isConfirmedAt(change, at) && (reset === undefined || precedes(reset, change));
  const due = changes.filter(isDue);
  const optional = changes.filter((change) => !isDue(change));
  const start = measure(reset === undefined ? null : (valueWritten(reset) ?? null));
  const surplus = measure(version?.value ?? null) - start - sumOf(due);
  const isOneWay = (sign: number): boolean => changes.every((change) => sign * amountOf(change) > 0);
  const least = sumOf(optional.filter((change) => amountOf(change) < 0));
  const most = sumOf(optional.filter((change) => amountOf(change) > 0));
  // A retry can apply a change twice, which loses nothing.
  const isCovered = (excess: number): boolean =>
    (excess >= least || isOneWay(-1)) && (excess <= most || isOneWay(1));
  if (isCovered(surplus)) {
    const areAllApplied = (isOneWay(1) || isOneWay(-1)) && surplus === least + most;
    for (const change of areAllApplied ? changes : due) setFate(change, 'kept');
    return;
  }
  const excess = surplus + sumOf(due.filter(({ fate }) => fate === 'lost'));
  if (isCovered(excess)) return;
  const open = due.filter(({ fate }) => fate !== 'lost');
  const missing = suspectsAmong(open, total, version).find((suspects) => {
    const rest = excess + sumOf(suspects);
    return rest >= least && rest <= most;
  });
  if (missing === undefined) for (const change of open) setFate(change, 'unknown');
  else for (const change of missing) setFate(change, 'lost', version?.author);
}

/** Groups of changes that could have been lost together, the best supported first. */
function suspectsAmong(
  open: readonly Entry[],
  total: Total,
  version: Version | undefined,
): (readonly Entry[])[] {
  const ancestors = ancestryOf(version?.author, open, total);
  const sides = groupBy(
    open.filter(({ side }) => side !== null),
    ({ side }) => canonical(side),
  );
  const amounts = groupBy(open, total.amountOf);
  return [
    open.filter((change) => !ancestors.has(change)),
    ...[...sides.values()].filter((side) => !side.some((change) => change === version?.author)),
    ...[...amounts.values()].filter((alike) => alike.length === 1),
  ];
}

/** The chain of changes that led to a stored value: each one's reply tells the value that it started from. */
function ancestryOf(
  last: Entry | undefined,
  open: readonly Entry[],
  { amountOf, measure }: Total,
): Set<Entry> {
  const resultOf = (change: Entry): number | undefined => {
    const value = valueWritten(change);
    return value === undefined ? undefined : measure(value);
  };
  const byResult = groupBy(open, resultOf);
  const chain = new Set<Entry>();
  const parentOf = (child: Entry): Entry | undefined => {
    const found = byResult.get((resultOf(child) ?? NaN) - amountOf(child)) ?? [];
    const earlier = found.filter((one) => !chain.has(one) && !precedes(child, one));
    return earlier.findLast((one) => isSameSide(one, child)) ?? earlier.at(-1);
  };
  for (let change = last; change !== undefined; change = parentOf(change)) chain.add(change);
  return chain;
}
