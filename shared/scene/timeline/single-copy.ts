import { outcomeOf } from '#shared/describe/outcome.ts';
import { rawValueText, valueText, valueTextsOf } from '#shared/describe/values.ts';
import type { OperationKind, OperationRecord, StoredValue } from '#shared/sim/operation.ts';
import { amountOf, tookPlace, valuesRead } from '../anomalies.ts';
import { shorten, withLabel } from '../values.ts';
import type { CopyStep, TimelineValue } from './model.ts';

/** The search visits subsets of the operations, so their number must stay small. */
const SEARCH_MAX = 12;
const REGISTER: readonly OperationKind[] = ['write', 'delete'];
const COUNTER: readonly OperationKind[] = ['increment', 'like'];

type Placed = { readonly operation: OperationRecord; readonly value: StoredValue };

/**
 * How a single copy of a register or counter would serve the `drawn` requests: a linearization of as many of the reads
 * as possible, earliest first. `history` must contain every update since the start, or a read could be called impossible
 * that is not. Null for other data types, for several keys, and where there are too many updates.
 */
export function singleCopy(
  drawn: readonly OperationRecord[],
  history: readonly OperationRecord[],
): CopyStep[] | null {
  const data = drawn.filter(({ kind }) => kind !== 'lock' && kind !== 'unlock');
  const key = data[0]?.key;
  if (key === undefined || data.some((operation) => operation.key !== key)) return null;
  const isDrawn = ({ id }: OperationRecord): boolean => data.some((other) => other.id === id);
  const reads = data
    .filter((read) => read.kind === 'read' && tookPlace(read))
    .sort((a, b) => endOf(a) - endOf(b));
  const all = history.filter((other) => (other.key === key || other.to === key) && mayUpdate(other));
  const isCounter = all.length > 0 && all.every(({ kind }) => COUNTER.includes(kind));
  if (!isCounter && !all.every(({ kind }) => REGISTER.includes(kind))) return null;
  // Without an update, a value can only be one that the key was opened with.
  if (all.length === 0) return null;
  // Leaving out a write that nobody read never makes a history impossible.
  const isNeeded = (write: OperationRecord): boolean =>
    isCounter || isDrawn(write) || reads.some((read) => returns(read, after(write, null)));
  const updates = all.length + reads.length > SEARCH_MAX ? all.filter(isNeeded) : all;
  if (updates.length + reads.length > SEARCH_MAX) return null;

  const initial = isCounter ? 0 : null;
  const explained = [...updates];
  for (const read of reads) if (linearize([...explained, read], initial) !== null) explained.push(read);
  const texts = valueTextsOf(history);
  const start = Math.min(...data.map(({ invoked }) => invoked));
  let at = -Infinity;
  let opening: StoredValue = initial;
  const steps: (CopyStep & { at: number })[] = [];
  for (const { operation, value } of linearize(explained, initial) ?? []) {
    at = Math.max(at, operation.invoked);
    const bar = isDrawn(operation) ? operation.id : null;
    if (at < start) opening = value;
    else
      steps.push({
        bar,
        at,
        value: operation.kind === 'read' ? null : plainValue(value, texts),
        isExplained: true,
      });
  }
  for (const read of reads)
    if (!explained.includes(read))
      steps.push({ bar: read.id, at: read.invoked, value: null, isExplained: false });
  steps.sort((a, b) => a.at - b.at);
  return opening === initial
    ? steps
    : [{ bar: null, at: null, value: plainValue(opening, texts), isExplained: true }, ...steps];
}

/** `others` is as for `shorten`. */
export function plainValue(value: StoredValue, others: readonly string[]): TimelineValue {
  return {
    ...withLabel(shorten(rawValueText(value), others), shorten(valueText(value), others)),
    items: null,
    isEmpty: value === null,
  };
}

/** An order that respects real time and gives every read its value. It omits uncertain updates where it can. */
function linearize(operations: readonly OperationRecord[], initial: StoredValue): Placed[] | null {
  const deadEnds = new Set<string>();
  const search = (left: readonly OperationRecord[], value: StoredValue): Placed[] | null => {
    const deadline = Math.min(...left.map(endOf));
    if (deadline === Infinity) return [];
    const state = JSON.stringify([left.map(({ id }) => id), value]);
    if (deadEnds.has(state)) return null;
    for (const operation of left) {
      if (operation.invoked > deadline || (operation.kind === 'read' && !returns(operation, value))) continue;
      const next = after(operation, value);
      const rest = search(
        left.filter((other) => other !== operation),
        next,
      );
      if (rest !== null) return [{ operation, value: next }, ...rest];
    }
    deadEnds.add(state);
    return null;
  };
  const certain = operations.filter(tookPlace).sort((a, b) => a.invoked - b.invoked);
  return search([...certain, ...operations.filter((operation) => !tookPlace(operation))], initial);
}

function mayUpdate(operation: OperationRecord): boolean {
  return (
    operation.kind !== 'read' && !['failed', 'abandoned', 'not-applied'].includes(outcomeOf(operation).kind)
  );
}

/** An update without a known outcome may take effect at any later time. */
function endOf(operation: OperationRecord): number {
  return tookPlace(operation) ? (operation.returned ?? Infinity) : Infinity;
}

function after(operation: OperationRecord, value: StoredValue): StoredValue {
  if (operation.kind === 'read') return value;
  if (operation.kind === 'delete') return null;
  return operation.kind === 'write'
    ? operation.value
    : Number(value) + (amountOf(operation, operation.key) ?? 0);
}

/** Some stores return numbers as text, and nothing for a counter at zero. */
function returns(read: OperationRecord, value: StoredValue): boolean {
  const got = valuesRead(read);
  const values = got.length === 0 ? [null] : got;
  return values.every((one) => String(one) === String(value) || (one === null && value === 0));
}
