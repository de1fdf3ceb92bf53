import { canonical } from '../../base/json.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import { listText } from '../../describe/lists.ts';
import { outcomeOf } from '../../describe/outcome.ts';
import { quotedRequest, quotedValue } from '../../describe/quotes.ts';
import { valuesOf } from '../../describe/values.ts';
import type { Simulation } from '../../engine/api.ts';
import { isWrite, type OperationRecord, type StoredValue } from '../../sim/operation.ts';
import { damageOf } from '../find-damage.ts';
import { heldBy } from '../observation.ts';
import { isConfirmed, isSame, itemsOf, valuesAt } from './data.ts';

const LISTED_MAX = 4;

/** A run at its end. `operations` may include those of a cluster that it has replaced. */
export type FinishedRun = {
  readonly simulation: Simulation;
  readonly operations: readonly OperationRecord[];
};

/** How a changed run differs. `clause` completes "On etcd, …"; the period shows it best, in virtual milliseconds. */
export type Contrast = { readonly clause: string; readonly from: number; readonly until: number };

type Pair = { readonly was: OperationRecord; readonly now: OperationRecord };
type Runs = {
  readonly original: FinishedRun;
  readonly changed: FinishedRun;
  readonly pairs: readonly Pair[];
};

/** The difference between two runs of the same requests that a class would care about most. */
export function contrastOf(original: FinishedRun, changed: FinishedRun): Contrast {
  const pairs = pairsOf(original.operations, changed.operations);
  const runs = { original, changed, pairs };
  const found =
    doubleSales(runs) ?? unconfirmedWrites(runs) ?? confirmedWrites(runs) ?? finalValue(runs) ?? readOf(runs);
  if (found !== null) return found;
  const unsent = original.operations.length - pairs.length;
  const others =
    unsent === 0 ? '' : `${unsent} ${unsent === 1 ? 'request' : 'requests'} could not have been sent, and `;
  const clause = `${others}the same writes would have been confirmed and the same values read`;
  return atEnd(runs, clause);
}

/** IDs count a node's requests, so they shift if the changed run rejects one. */
function pairsOf(original: readonly OperationRecord[], changed: readonly OperationRecord[]): Pair[] {
  const signature = ({ node, invoked, kind, key, value }: OperationRecord): string =>
    canonical([node, invoked, kind, key, value]);
  const left = new Map<string, OperationRecord[]>();
  for (const now of changed) left.set(signature(now), [...(left.get(signature(now)) ?? []), now]);
  return original.flatMap((was) => {
    const now = left.get(signature(was))?.shift();
    return now === undefined ? [] : [{ was, now }];
  });
}

function atEnd({ original: { simulation } }: Runs, clause: string): Contrast {
  return { clause, from: simulation.now, until: simulation.now };
}

function around({ was, now }: Pair, clause: string): Contrast {
  return { clause, from: was.invoked, until: Math.max(was.invoked, was.returned ?? 0, now.returned ?? 0) };
}

function doubleSales(runs: Runs): Contrast | null {
  if (runs.original.simulation.plan.workload.id !== 'seats') return null;
  const [before = [], after = []] = [runs.original, runs.changed].map(({ simulation }) =>
    damageOf(simulation).filter(({ kind }) => kind === 'double booking'),
  );
  if (before.length === after.length) return null;
  const seats = after.length === 0 ? 'no seat' : after.length === 1 ? '1 seat' : `${after.length} seats`;
  const clause = `${seats} would have been sold twice, instead of ${before.length === 0 ? 'none' : before.length}`;
  const at = (before.length > after.length ? before : after).at(-1)?.at ?? 0;
  return { clause, from: at, until: at };
}

function andMore(others: number): string {
  return others === 0
    ? ''
    : ` (and ${others} more ${others === 1 ? 'write' : 'writes'} would have changed outcome)`;
}

function changedWrites({ pairs }: Runs): Pair[] {
  return pairs.filter(({ was, now }) => isWrite(was) && isConfirmed(was) !== isConfirmed(now));
}

/** Requests that store their value as it is. */
function isPlain({ kind, value }: OperationRecord): boolean {
  return value !== null && ['write', 'add', 'append', 'send', 'post'].includes(kind);
}

function unconfirmedWrites(runs: Runs): Contrast | null {
  const changes = changedWrites(runs);
  const pair = changes.find(({ was }) => isConfirmed(was));
  if (pair === undefined) return null;
  const { now } = pair;
  const more = andMore(changes.length - 1);
  if (isPlain(now) && isNeverStored(runs.changed, now))
    return around(pair, `${quotedValue(now.value)} would not have been saved${more}`);
  const ending = outcomeOf(now).kind === 'failed' ? 'have failed' : 'not have been confirmed';
  return around(pair, `${quotedRequest(now)} on ${now.node} would ${ending}${more}`);
}

/**
 * Whether no request stored this write's value. One with an unknown outcome may have, unless the value is missing at
 * the end and nothing could have replaced it.
 */
function isNeverStored({ simulation, operations }: FinishedRun, write: OperationRecord): boolean {
  const possible = operations.filter((one) => one.key === write.key && isWrite(one) && one.class !== 'fail');
  if (possible.some((one) => one !== write && one.value === write.value)) return false;
  if (write.class === 'fail') return true;
  const isReplaceable = possible.some(
    ({ kind, returned }) =>
      ['write', 'delete', 'cas', 'remove'].includes(kind) && (returned ?? Infinity) >= write.invoked,
  );
  const held = (lookUp(heldBy(simulation), write.key) ?? []).flat();
  return !isReplaceable && !held.includes(write.value);
}

function confirmedWrites(runs: Runs): Contrast | null {
  const [pair, ...others] = changedWrites(runs);
  if (pair === undefined) return null;
  const { now } = pair;
  return around(
    pair,
    `${quotedRequest(now)} on ${now.node} would have been confirmed${andMore(others.length)}`,
  );
}

function finalValue(runs: Runs): Contrast | null {
  const finalIn = ({ simulation }: FinishedRun, key: string) =>
    valuesAt(simulation, key, simulation.world.nodes);
  const stored = keysOf(heldBy(runs.original.simulation));
  const written = new Set(runs.pairs.filter(({ was }) => isWrite(was)).map(({ was }) => was.key));
  for (const key of stored.filter((one) => written.has(one))) {
    const [was, now] = [finalIn(runs.original, key), finalIn(runs.changed, key)];
    if (isSame(was, now)) continue;
    const kept = itemsOf(now);
    const missing = itemsOf(was).filter((item) => !kept.includes(item));
    const ending =
      was.length > 1 && missing.length > 0
        ? `, without ${listText(missing.map(quotedValue), LISTED_MAX)}`
        : ` instead of ${was.length === now.length && was.length > 1 ? 'the original ones' : heldText(was)}`;
    return atEnd(runs, `${key} would have ended as ${heldText(now)}${ending}`);
  }
  return null;
}

function readOf({ pairs }: Runs): Contrast | null {
  const answerTo = (read: OperationRecord): string | null =>
    isConfirmed(read) ? canonical(valuesOf(read.result).flat().map(canonical).sort()) : null;
  const pair = pairs.find(({ was, now }) => was.kind === 'read' && answerTo(was) !== answerTo(now));
  if (pair === undefined) return null;
  const { was, now } = pair;
  if (!isConfirmed(now)) return around(pair, `${now.node} could not have read ${now.key}`);
  const instead = isConfirmed(was) ? heldText(valuesOf(was.result)) : 'getting no value';
  return around(pair, `${now.node} would have read ${heldText(valuesOf(now.result))} instead of ${instead}`);
}

/** What a key holds: `“red”`, `nothing`, `2 conflicting versions`. */
function heldText(values: readonly StoredValue[]): string {
  const [only] = values;
  if (only === undefined) return 'nothing';
  return values.length === 1 ? quotedValue(only) : `${values.length} conflicting versions`;
}
