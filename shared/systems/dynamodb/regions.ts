import { keysOf, lookUp, type Table } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { close, logEvent, send } from '../common/step-context.ts';
import { RESPONSE_TIMEOUT_MS, REGIONS } from './connections.ts';
import { candidatesFor, diskOf, deliver } from './group.ts';
import { winsOver } from './items.ts';
import { hasLease, propose } from './leader.ts';
import { groupInRegion, membersOf, regionOfGroup } from './placement.ts';
import type { Group, Item, StepContext } from './types.ts';

/**
 * Global tables with eventual consistency: a partition's leader queues a write for every other Region, and sends it at
 * once (`replicate`) unless a lag is configured. `retryReplication` sends the key's latest item until it is
 * acknowledged (`replicated`) or the leader steps down; until then, `unshipped` holds its timestamp (`at`) by Region
 * and key. Conflicts are resolved by last writer wins, and the losing write is dropped without its client being told.
 */
export function replicateToRegions(ctx: StepContext, group: Group, key: string, item: Item): void {
  for (const region of otherRegions(ctx, group)) {
    (group.unshipped[String(region)] ??= {})[key] = item.at;
    if (ctx.state.regionLag !== undefined) continue;
    const remoteGroup = groupInRegion(group.id, region);
    const [target] = candidatesFor(ctx.state, remoteGroup);
    if (target !== undefined) deliver(ctx, target, { kind: 'replicate', group: remoteGroup, key, item });
  }
}

/** A new leader does not know what its predecessor had replicated, so it requeues every item that its Region wrote. */
export function replicateAll(ctx: StepContext, group: Group): void {
  const { items } = diskOf(ctx.state, group);
  const own = regionOfGroup(group.id);
  for (const key of keysOf(items)) {
    const item = lookUp(items, key)?.accepted;
    if (item !== undefined && item.region === own) replicateToRegions(ctx, group, key, item);
  }
}

/** Sends each Region a batch of the unacknowledged items that are due, to its members in turn, since any may lead. */
export function retryReplication(ctx: StepContext, group: Group): void {
  const { items } = diskOf(ctx.state, group);
  const isDue = (at: number): boolean => ctx.now - at >= (ctx.state.regionLag ?? 0);
  for (const region of otherRegions(ctx, group)) {
    const remoteGroup = groupInRegion(group.id, region);
    const unshipped = group.unshipped[String(region)] ?? {};
    const members = membersOf(remoteGroup, ctx.state);
    const target = members[group.tick % Math.max(1, members.length)];
    const due = keysOf(unshipped).filter((key) => isDue(lookUp(unshipped, key) ?? 0));
    // If an acknowledgement is overdue, the connection may be stalled, so the retry uses a new one.
    const isOverdue = due.some((key) => isDue((lookUp(unshipped, key) ?? 0) + RESPONSE_TIMEOUT_MS));
    if (target !== undefined && isOverdue) close(ctx, target, REGIONS);
    for (const key of due.slice(0, BATCH_SIZE)) {
      const item = lookUp(items, key)?.accepted;
      if (target !== undefined && item !== undefined) {
        send(ctx, target, { kind: 'replicate', group: remoteGroup, key, item });
      }
    }
  }
}

/** A leader with a lease proposes another Region's write if it wins, or else acknowledges it. Others ignore it. */
export function onReplicate(ctx: StepContext, from: NodeId, group: Group, key: string, item: Item): void {
  if (!hasLease(ctx, group)) return;
  const { self } = ctx.state;
  const before = lookUp(diskOf(ctx.state, group).items, key)?.accepted;
  const requester = { kind: 'region', node: from, at: item.at, region: item.region } as const;
  if (winsOver(item, before)) {
    propose(ctx, group, key, item, requester);
    return;
  }
  if (before !== undefined && before.region !== item.region) {
    logEvent(ctx, 'conflict', `${self} drops ${key} of Region ${item.region + 1}: what it has is later`);
  }
  acknowledgeReplication(ctx, group, key, requester);
}

/** Tells the other Region that its write has committed here, or that the item accepted here is at least as new. */
export function acknowledgeReplication(
  ctx: StepContext,
  group: Group,
  key: string,
  { node, at, region }: { readonly node: NodeId; readonly at: number; readonly region: number },
): void {
  const own = regionOfGroup(group.id);
  const origin = groupInRegion(group.id, region);
  deliver(ctx, node, { kind: 'replicated', group: origin, key, at, region: own });
}

export function onReplicated(
  ctx: StepContext,
  from: NodeId,
  group: Group,
  { key, at, region }: { readonly key: string; readonly at: number; readonly region: number },
): void {
  ctx.state.leaders[groupInRegion(group.id, region)] = from;
  const unshipped: Table<number> = group.unshipped[String(region)] ?? {};
  const waiting = lookUp(unshipped, key);
  // A newer write of the key stays queued.
  if (waiting !== undefined && waiting <= at) delete unshipped[key];
}

/** The maximum number of items that a group resends to one Region per tick. */
const BATCH_SIZE = 50;

function otherRegions({ state }: StepContext, group: Group): number[] {
  const { mode, regions } = state.knobs;
  if (mode !== 'global-eventual') return [];
  return Array.from({ length: regions }, (_, region) => region).filter(
    (region) => region !== regionOfGroup(group.id),
  );
}
