import { keysOf, lookUp, type Table } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { close, mark, send } from '../common/step-context.ts';
import { ANSWER_MS, REGIONS } from './connections.ts';
import { candidatesFor, diskOf, post } from './group.ts';
import { winsOver } from './items.ts';
import { hasLease, propose } from './leader.ts';
import { groupElsewhere, membersOf, regionOfGroup } from './placement.ts';
import type { Group, Item, StepContext } from './types.ts';

/**
 * Global tables with eventual consistency: every Region sends what it has written to all others, again and again until
 * it is confirmed, and of two writes to an item the later clock wins in every Region. The other is dropped, and nobody
 * is told: neither who wrote it nor a log.
 */
export function ship(ctx: StepContext, group: Group, key: string, item: Item): void {
  for (const region of otherRegions(ctx, group)) {
    (group.unshipped[String(region)] ??= {})[key] = item.at;
    if (ctx.state.regionLag !== undefined) continue;
    const elsewhere = groupElsewhere(group.id, region);
    const [target] = candidatesFor(ctx.state, elsewhere);
    if (target !== undefined) post(ctx, target, { kind: 'replicate', group: elsewhere, key, item });
  }
}

/** A new leader does not know what its predecessor had sent: it sends everything that its Region wrote. */
export function shipAll(ctx: StepContext, group: Group): void {
  const { items } = diskOf(ctx.state, group);
  const own = regionOfGroup(group.id);
  for (const key of keysOf(items)) {
    const item = lookUp(items, key)?.accepted;
    if (item !== undefined && item.region === own) ship(ctx, group, key, item);
  }
}

/** Items that were not confirmed go out again, to one member after the other: any of them may lead there now. */
export function shipAgain(ctx: StepContext, group: Group): void {
  const { items } = diskOf(ctx.state, group);
  const isDue = (at: number): boolean => ctx.now - at >= (ctx.state.regionLag ?? 0);
  for (const region of otherRegions(ctx, group)) {
    const elsewhere = groupElsewhere(group.id, region);
    const unshipped = group.unshipped[String(region)] ?? {};
    const members = membersOf(elsewhere, ctx.state);
    const target = members[group.tick % Math.max(1, members.length)];
    const due = keysOf(unshipped).filter((key) => isDue(lookUp(unshipped, key) ?? 0));
    const isOverdue = due.some((key) => isDue((lookUp(unshipped, key) ?? 0) + ANSWER_MS));
    if (target !== undefined && isOverdue) close(ctx, target, REGIONS);
    for (const key of due.slice(0, BATCH)) {
      const item = lookUp(items, key)?.accepted;
      if (target !== undefined && item !== undefined) {
        send(ctx, target, { kind: 'replicate', group: elsewhere, key, item });
      }
    }
  }
}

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
    mark(ctx, 'conflict', `${self} drops ${key} of Region ${item.region + 1}: what it has is later`);
  }
  confirmReplica(ctx, group, key, requester);
}

/** Tells the other Region that its write, or a later one, is on a majority here. */
export function confirmReplica(
  ctx: StepContext,
  group: Group,
  key: string,
  { node, at, region }: { readonly node: NodeId; readonly at: number; readonly region: number },
): void {
  const own = regionOfGroup(group.id);
  const origin = groupElsewhere(group.id, region);
  post(ctx, node, { kind: 'replicated', group: origin, key, at, region: own });
}

export function onReplicated(
  ctx: StepContext,
  from: NodeId,
  group: Group,
  { key, at, region }: { readonly key: string; readonly at: number; readonly region: number },
): void {
  ctx.state.leaders[groupElsewhere(group.id, region)] = from;
  const unshipped: Table<number> = group.unshipped[String(region)] ?? {};
  const waiting = lookUp(unshipped, key);
  if (waiting !== undefined && waiting <= at) delete unshipped[key];
}

const BATCH = 50;

function otherRegions({ state }: StepContext, group: Group): number[] {
  const { mode, regions } = state.knobs;
  if (mode !== 'global-eventual') return [];
  return Array.from({ length: regions }, (_, region) => region).filter(
    (region) => region !== regionOfGroup(group.id),
  );
}
