import { chargeBudget } from '../../base/work-budget.ts';
import { byCall, type History, type Operation } from '../history.ts';
import type { Sources } from '../sources.ts';
import { restrictCollections, type Collections } from './collections.ts';
import { contradictionOf, type WeakModel } from './contradiction.ts';
import { relationsOf, type Relations } from './relations.ts';
import { visibilityContradiction } from './visibility.ts';

/** The step budget for each register check while a witness is shrunk. */
const SHRINK_STEPS = 200_000;

/**
 * Shrinks a register violation to a witness: a few operations that are enough to show it. A removed read is
 * omitted. A removed write remains as a possible source, without its client or timing.
 */
export function shrinkRegisterWitness(
  relations: Relations,
  contradiction: readonly Operation[],
  model: WeakModel,
  bound: number,
): Operation[] {
  return shrinkWitness(relations.operations, contradiction, (kept) =>
    contradicts(kept, relations.sources, model, bound),
  );
}

/** Shrinks a violation on sets and lists in the same way. */
export function shrinkCollectionWitness(
  collections: Collections,
  contradiction: readonly Operation[],
  model: WeakModel,
  bound: number,
): Operation[] {
  return shrinkWitness(collections.operations, contradiction, (kept) => {
    return (
      visibilityContradiction(restrictCollections(collections, kept), model, bound).contradiction !== null
    );
  });
}

/**
 * Shrinks `contradiction` by delta debugging. If it does not violate the model by itself, starts from all
 * operations.
 */
export function shrinkWitness(
  operations: readonly Operation[],
  contradiction: readonly Operation[],
  isViolated: (kept: ReadonlySet<Operation>) => boolean,
): Operation[] {
  let kept = new Set(contradiction);
  if (!isViolated(kept)) kept = new Set(operations);
  const order = [...kept];
  for (let size = Math.ceil(order.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let start = 0; start < order.length; start += size) {
      const group = order.slice(start, start + size).filter((each) => kept.has(each));
      if (group.length === 0) continue;
      for (const each of group) kept.delete(each);
      chargeBudget(kept.size + operations.length / 4);
      if (!isViolated(kept)) for (const each of group) kept.add(each);
    }
  }
  return byCall([...kept]);
}

/** True if the kept operations violate the model by themselves. */
function contradicts(
  kept: ReadonlySet<Operation>,
  sources: Sources,
  model: WeakModel,
  bound: number,
): boolean {
  const history = historyOfOnly(kept, sources);
  const found = relationsOf(history);
  if (found.kind !== 'known') return false;
  const { contradiction } = contradictionOf(found, model, bound, SHRINK_STEPS);
  return contradiction !== null && contradiction !== 'undecided';
}

/** A history of the kept operations, plus anonymous versions of the other writes that they read. */
export function historyOfOnly(kept: ReadonlySet<Operation>, sources: Sources): History {
  const operations = [...kept];
  const included = new Set(kept);
  for (const reader of operations) {
    const source = sources.get(reader) ?? null;
    if (source === null || included.has(source)) continue;
    included.add(source);
    operations.push(source);
  }
  const relaxed = operations.map((each) => (kept.has(each) ? each : anonymousWrite(each)));
  return { model: 'kv', operations: byCall(relaxed), failed: [], size: relaxed.length };
}

/** The write without its client, its timing, or the value that it replaced. */
function anonymousWrite(operation: Operation): Operation {
  const { at, value, kind } = operation;
  const written = kind === 'cas' ? (value as readonly Operation['value'][])[1] : value;
  return {
    ...operation,
    kind: 'write',
    value: written ?? null,
    client: `forgotten ${at}`,
    call: -Infinity,
    ret: Infinity,
    out: null,
  };
}
