import { findSides, isRunning } from '#shared/analysis/network/sides.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { Command } from '#shared/engine/command.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import { hasMajority } from './copies.ts';
import { SHOP_REF_PREFIX } from './errands.ts';
import { featureOfKey, keyOf, SALE_PRICE, storeView, type Trip } from './trip.ts';

/** A CP errand waits this long for a majority. Virtual milliseconds. */
const TIMEOUT_MS = 10_000;
/** The shop gives up on lowering the price after this many writes. */
const DROPS_MAX = 5;

/** The shop's own writes of the sale price. */
export function priceDropsIn(operations: readonly OperationRecord[], trip: Trip): OperationRecord[] {
  const key = keyOf(trip, 'price');
  return operations.filter((operation) => operation.kind === 'write' && operation.key === key);
}

/** When the sale price was first confirmed, in virtual milliseconds; null if it never was. */
export function priceDroppedAt(operations: readonly OperationRecord[], trip: Trip): number | null {
  const times = priceDropsIn(operations, trip).flatMap(({ class: outcome, returned }) =>
    outcome === 'ok' ? (returned ?? []) : [],
  );
  return times.length === 0 ? null : Math.min(...times);
}

/**
 * An earlier heal would serve a waiting errand, and make CP look free. A retry does not postpone it, because its errand
 * has already failed. `retried`: the IDs of the operations that a retry has replaced.
 */
export function healDueAt(
  { world: { operations } }: Simulation,
  trip: Trip,
  retried: readonly string[],
): number {
  const replaced = new Set(retried);
  const dropRetries = priceDropsIn(operations, trip).slice(1);
  const retriesToCome = new Map<string, number>();
  let lastFirstAttemptAt = -Infinity;
  for (const operation of operations) {
    if (dropRetries.includes(operation)) continue;
    const errand = `${operation.node} ${featureOfKey(operation.key, trip)}`;
    const toCome = retriesToCome.get(errand) ?? 0;
    if (toCome === 0) lastFirstAttemptAt = operation.invoked;
    retriesToCome.set(errand, Math.max(0, toCome - 1) + Number(replaced.has(operation.id)));
  }
  return lastFirstAttemptAt + TIMEOUT_MS;
}

export function priceDropRefPrefix({ number }: Trip): string {
  return `${SHOP_REF_PREFIX}${number}-drop-`;
}

/**
 * The write that lowers the price, in the side with a majority or else in the largest. Null once it is confirmed, while
 * it awaits the answer of a running node, and while that side elects a leader. A CP price is retried only with a majority.
 */
export function nextPriceDrop(simulation: Simulation, trip: Trip): { command: Command; ref: string } | null {
  const { world } = simulation;
  const earlier = priceDropsIn(world.operations, trip);
  const isConfirmedOrAwaited = ({ returned, class: outcome, node }: OperationRecord): boolean =>
    returned === null ? isRunning(world, node) : outcome === 'ok';
  if (earlier.length >= DROPS_MAX || earlier.some(isConfirmedOrAwaited)) return null;
  const sides = findSides(world);
  const majority = sides.find((side) => hasMajority(simulation, side));
  if (trip.design.price === 'cp' && majority === undefined && earlier.length > 0) return null;
  const node =
    trip.design.price === 'cp' && majority !== undefined
      ? majority.find((one) => storeView(world.view(one), 'cp').role === 'leader')
      : (majority ?? sides[0])?.[0];
  if (node === undefined) return null;
  const operation = { kind: 'write', key: keyOf(trip, 'price'), value: SALE_PRICE } as const;
  return {
    command: { kind: 'operate', node, operation },
    ref: `${priceDropRefPrefix(trip)}${earlier.length + 1}`,
  };
}
