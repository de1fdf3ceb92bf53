import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { mark, save, send } from '../common/step-context.ts';
import { FORCED_TRANSFERS, HANDOFF_BATCH, TRANSFER_LIMIT } from './constants.ts';
import { type Entry, labelOf } from './entry.ts';
import { isUp } from './liveness.ts';
import { changedBy, isReady, type Ring } from './ring-state.ts';
import type { StepContext } from './step-context.ts';
import type { RiakState, Transfer } from './types.ts';

/**
 * Ownership handoff (riak_core_vnode_manager.erl, `trigger_ownership_handoff`): of the first eight transfers of the
 * ring those that go out from here begin, two at a time, once everybody has seen the ring and the next owner is up.
 * An empty partition takes no time. Until it is done the partition is served here as before.
 */
export function onTransferCheck(ctx: StepContext): void {
  const { state } = ctx;
  const { ring } = state.durable;
  if (!ring || !isReady(ring)) return;
  const transfers = (state.transfers ??= {});
  for (const name of keysOf(transfers)) {
    if (!isPlanned(ring, state.self, name, transfers[name])) delete transfers[name];
  }
  const mine = ring.pending
    .slice(0, FORCED_TRANSFERS)
    .filter(({ from, done }) => from === state.self && !done);
  // Empty partitions are noted on disk before anything is sent.
  for (const { partition, to } of mine) {
    if (isEmpty(state, partition) && isUp(state, to)) finish(ctx, partition);
  }
  for (const { partition, to } of mine) {
    if (isEmpty(state, partition)) continue;
    const name = String(partition);
    if (!isUp(state, to)) delete transfers[name];
    else if (name in transfers || keysOf(transfers).length < TRANSFER_LIMIT) {
      goOn(ctx, partition, (transfers[name] ??= { to, taken: {} }));
    }
  }
}

/** True if a partition is to go from here to another owner. */
export function hasTransfers({ self, durable }: RiakState): boolean {
  return durable.ring?.pending.some(({ from, done }) => from === self && !done) ?? false;
}

/** The next owner has these. False where this is no answer to an ownership handoff. */
export function onTransferred(
  ctx: StepContext,
  from: NodeId,
  partition: number,
  labels: readonly (readonly [key: string, label: string])[],
): boolean {
  const transfer = lookUp(ctx.state.transfers ?? {}, String(partition));
  if (transfer === undefined || transfer.to !== from) return false;
  for (const [key, label] of labels) transfer.taken[key] = label;
  goOn(ctx, partition, transfer);
  return true;
}

/** The next owner may have been marked as down, or removed by force, and another have taken its place. */
function isPlanned({ pending }: Ring, self: NodeId, name: string, transfer: Transfer | undefined): boolean {
  return pending.some(
    ({ partition, from, to }) => String(partition) === name && from === self && to === transfer?.to,
  );
}

function isEmpty({ durable }: RiakState, partition: number): boolean {
  return keysOf(lookUp(durable.vnodes, String(partition)) ?? {}).length === 0;
}

/** Keys that the next owner lacks are sent, a batch at a time; with nothing left the partition is handed off. */
function goOn(ctx: StepContext, partition: number, transfer: Transfer): void {
  const shelf = lookUp(ctx.state.durable.vnodes, String(partition)) ?? {};
  const entries = keysOf(shelf)
    .flatMap((key): [string, Entry][] => {
      const held = lookUp(shelf, key);
      return held === undefined || lookUp(transfer.taken, key) === labelOf(held.entry)
        ? []
        : [[key, held.entry]];
    })
    .slice(0, HANDOFF_BATCH);
  if (entries.length > 0) send(ctx, transfer.to, { kind: 'handoff', partition, entries });
  else finish(ctx, partition);
}

/**
 * From here on requests are passed on. The ring is not gossiped for this alone, so that several partitions make
 * one change (riak_core_vnode.erl, `mark_handoff_complete`).
 */
function finish(ctx: StepContext, partition: number): void {
  const { state } = ctx;
  const { self, durable } = state;
  const { ring } = durable;
  const keys = keysOf(lookUp(durable.vnodes, String(partition)) ?? {});
  delete state.transfers?.[String(partition)];
  const move = ring?.pending.find((other) => other.partition === partition && other.from === self);
  if (!ring || move === undefined) return;
  const pending = ring.pending.map((other) => (other === move ? { ...move, done: true } : other));
  delete durable.vnodes[String(partition)];
  durable.ring = changedBy({ ...ring, pending }, self);
  save(ctx);
  if (keys.length > 0) {
    mark(ctx, 'handoff', `${self} has handed partition ${partition} over to ${move.to}: ${keys.join(', ')}`);
  }
}
