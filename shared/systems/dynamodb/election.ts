import { below } from '../../base/random.ts';
import { keysOf, lookUp, type Table } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { close, mark, save, send } from '../common/step-context.ts';
import { REPLICAS } from './connections.ts';
import { adopt, diskOf, faithfulTicks, keep, leaderOf, majorityOf, sendToOthers } from './group.ts';
import { heartbeat, propose } from './leader.ts';
import { shipAll } from './regions.ts';
import type { Group, Item, StepContext } from './types.ts';

/**
 * Decides who leads a partition (Elhemali et al. 2022, sections 3 and 5.2). A leader has a lease that its heartbeats
 * renew; a replica that hears nothing first asks the others whether they do, so that a bad link of its own deposes
 * nobody. Nobody agrees to another leader before the lease of the last one it heard must have run out: the new one need
 * not wait for anything else.
 */
export function tickFollower(ctx: StepContext, group: Group): void {
  group.silent++;
  if (group.silent < group.patience) return;
  group.patience = group.silent + 2 + below(ctx.random >>> 8, RETRY_TICKS);
  group.role = 'asking';
  group.agreed = [ctx.state.self];
  for (const member of group.members) if (member !== ctx.state.self) close(ctx, member, REPLICAS);
  sendToOthers(ctx, group, { kind: 'may-i', group: group.id });
  if (group.agreed.length >= majorityOf(group)) prepare(ctx, group);
}

export function onMayI(ctx: StepContext, from: NodeId, group: Group): void {
  if (group.role === 'leader' || group.silent < faithfulTicks(ctx.state)) return;
  send(ctx, from, { kind: 'go-ahead', group: group.id });
}

export function onGoAhead(ctx: StepContext, from: NodeId, group: Group): void {
  if (group.role !== 'asking' || group.agreed.includes(from)) return;
  group.agreed = [...group.agreed, from];
  if (group.agreed.length >= majorityOf(group)) prepare(ctx, group);
}

export function onPrepare(ctx: StepContext, from: NodeId, group: Group, ballot: number): void {
  const disk = diskOf(ctx.state, group);
  if (ballot <= disk.ballot) {
    send(ctx, from, { kind: 'outdated', group: group.id, ballot: disk.ballot });
    return;
  }
  // It may have heard the old leader again since it was asked.
  if (group.role === 'leader' || group.silent < faithfulTicks(ctx.state)) return;
  adopt(ctx, group, ballot);
  send(ctx, from, { kind: 'promise', group: group.id, ballot, items: acceptedOf(ctx, group) });
}

export function onPromise(
  ctx: StepContext,
  from: NodeId,
  group: Group,
  ballot: number,
  items: Table<Item>,
): void {
  const disk = diskOf(ctx.state, group);
  if (group.role !== 'candidate' || ballot !== disk.ballot || group.agreed.includes(from)) return;
  group.agreed = [...group.agreed, from];
  keep(ctx, group, items);
  if (group.agreed.length >= majorityOf(group)) lead(ctx, group);
}

/** At most so many ticks more than two pass until a replica that got no leave to lead asks again. */
const RETRY_TICKS = 3;

function prepare(ctx: StepContext, group: Group): void {
  const { state } = ctx;
  const disk = diskOf(state, group);
  let ballot = disk.ballot + 1;
  while (leaderOf(group, ballot) !== state.self) ballot++;
  disk.ballot = ballot;
  save(ctx);
  group.role = 'candidate';
  group.agreed = [state.self];
  sendToOthers(ctx, group, { kind: 'prepare', group: group.id, ballot });
  if (majorityOf(group) === 1) lead(ctx, group);
}

/**
 * Items that any of a majority had accepted may have been chosen: the new leader proposes all of them again as its own.
 */
function lead(ctx: StepContext, group: Group): void {
  const { state } = ctx;
  const disk = diskOf(state, group);
  group.role = 'leader';
  group.tick = 0;
  group.confirmed = 0;
  group.rounds = [];
  group.sequence = 0;
  state.leaders[group.id] = state.self;
  mark(ctx, 'lease', `${state.self} leads ${group.id}, under ballot ${disk.ballot}`);
  heartbeat(ctx, group);
  for (const key of keysOf(disk.items)) {
    const accepted = lookUp(disk.items, key)?.accepted;
    if (accepted !== undefined) propose(ctx, group, key, accepted, null);
  }
  group.synced = group.sequence;
  shipAll(ctx, group);
}

function acceptedOf(ctx: StepContext, group: Group): Table<Item> {
  const { items } = diskOf(ctx.state, group);
  const accepted: Table<Item> = {};
  for (const key of keysOf(items)) {
    const kept = lookUp(items, key);
    if (kept !== undefined) accepted[key] = kept.accepted;
  }
  return accepted;
}
