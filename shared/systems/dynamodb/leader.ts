import { keysOf, lookUp, type Table } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { save, send } from '../common/step-context.ts';
import {
  adopt,
  diskOf,
  isLater,
  keep,
  learn,
  majorityOf,
  stepDown,
  sendToOthers,
  throughOf,
} from './group.ts';
import type { Requester, Group, Item, Message, StepContext } from './types.ts';

/** A round of heartbeats. One that a majority answers keeps the lease for some ticks from when it was sent. */
export function heartbeat(ctx: StepContext, group: Group): void {
  const { ballot } = diskOf(ctx.state, group);
  const [tick, through] = [++group.tick, throughOf(group)];
  const round = { tick, at: ctx.now, acks: [ctx.state.self] };
  group.rounds = [...group.rounds.slice(-ctx.state.knobs.leaseHeartbeats), round];
  sendToOthers(ctx, group, { kind: 'heartbeat', group: group.id, ballot, tick, through });
  confirm(group);
}

export function tickLeader(ctx: StepContext, group: Group): void {
  if (group.tick > LEASE_BEGINS_TICKS && group.tick > group.confirmed + ctx.state.knobs.leaseHeartbeats) {
    stepDown(ctx, group, 'its lease has run out');
    return;
  }
  heartbeat(ctx, group);
  for (const member of keysOf(group.missing)) resend(ctx, group, member);
}

/**
 * True if this leader may answer for the partition alone: its lease lasts, and what its predecessors left is on a
 * majority again. The clock is looked at besides the ticks: a node that was paused comes back with its ticks late.
 */
export function hasLease(ctx: StepContext, group: Group): boolean {
  const { leaseHeartbeats, heartbeatMs } = ctx.state.knobs;
  if (group.role !== 'leader' || group.confirmed === 0 || throughOf(group) < group.synced) return false;
  if (majorityOf(group) === 1) return true;
  return (
    group.tick <= group.confirmed + leaseHeartbeats &&
    ctx.now - group.confirmedAt <= leaseHeartbeats * heartbeatMs
  );
}

export function onHeartbeatOk(
  ctx: StepContext,
  from: NodeId,
  group: Group,
  ballot: number,
  tick: number,
): void {
  if (group.role !== 'leader' || ballot !== diskOf(ctx.state, group).ballot) return;
  group.rounds = group.rounds.map((round) =>
    round.tick === tick && !round.acks.includes(from) ? { ...round, acks: [...round.acks, from] } : round,
  );
  confirm(group);
}

type FromLeader = Extract<Message, { readonly kind: 'heartbeat' | 'accept' }>;

/** A replica hears its leader, or tells one of the past about the present. */
export function onLeader(ctx: StepContext, from: NodeId, group: Group, message: FromLeader): void {
  const { state } = ctx;
  const { ballot } = diskOf(state, group);
  if (message.ballot < ballot) {
    send(ctx, from, { kind: 'outdated', group: group.id, ballot });
    return;
  }
  adopt(ctx, group, message.ballot);
  group.role = 'follower';
  group.silent = 0;
  state.leaders[group.id] = from;
  if (message.kind === 'accept') {
    keep(ctx, group, message.items);
    const sequences: Table<number> = {};
    for (const key of keysOf(message.items)) {
      sequences[key] = lookUp(message.items, key)?.sequence ?? 0;
    }
    learn(ctx, group, message.ballot, message.through);
    send(ctx, from, { kind: 'accepted', group: group.id, ballot: message.ballot, sequences });
  } else {
    learn(ctx, group, message.ballot, message.through);
    send(ctx, from, { kind: 'heartbeat-ok', group: group.id, ballot: message.ballot, tick: message.tick });
  }
}

/** Gives an item the next number, keeps it here and sends it to the others. */
export function propose(
  ctx: StepContext,
  group: Group,
  key: string,
  item: Item,
  requester: Requester | null,
): void {
  const { state } = ctx;
  const { ballot, items } = diskOf(state, group);
  const sequence = ++group.sequence;
  const accepted = { ...item, ballot, sequence };
  items[key] = { accepted, committed: lookUp(items, key)?.committed ?? null };
  save(ctx);
  group.pending = [...group.pending, { sequence, key, item: accepted, acks: [state.self], asker: requester }];
  for (const member of group.members) {
    if (member !== state.self) (group.missing[member] ??= {})[key] = sequence;
  }
  const through = throughOf(group);
  sendToOthers(ctx, group, { kind: 'accept', group: group.id, ballot, through, items: { [key]: accepted } });
  commit(ctx, group);
}

/** A member has an item, and with it everything earlier under its key. */
export function onAccepted(
  ctx: StepContext,
  from: NodeId,
  group: Group,
  ballot: number,
  sequences: Table<number>,
): void {
  if (group.role !== 'leader' || ballot !== diskOf(ctx.state, group).ballot) return;
  const missing = group.missing[from] ?? {};
  for (const key of keysOf(sequences)) {
    const sequence = lookUp(sequences, key) ?? 0;
    if ((lookUp(missing, key) ?? 0) <= sequence) delete missing[key];
    group.pending = group.pending.map((pending) =>
      pending.key === key && pending.sequence <= sequence && !pending.acks.includes(from)
        ? { ...pending, acks: [...pending.acks, from] }
        : pending,
    );
  }
  commit(ctx, group);
}

/** A new leader has this long until its first heartbeats must have been answered. */
const LEASE_BEGINS_TICKS = 3;
/** How many items a message carries at most. */
const BATCH = 50;

function confirm(group: Group): void {
  for (const { tick, at, acks } of group.rounds) {
    if (tick <= group.confirmed || acks.length < majorityOf(group)) continue;
    group.confirmed = tick;
    group.confirmedAt = at;
  }
}

function commit(ctx: StepContext, group: Group): void {
  const done = group.pending.filter(({ acks }) => acks.length >= majorityOf(group));
  if (done.length === 0) return;
  group.pending = group.pending.filter((pending) => !done.includes(pending));
  const { items } = diskOf(ctx.state, group);
  for (const pending of done) {
    const { key, item } = pending;
    const kept = lookUp(items, key);
    if (kept !== undefined && (kept.committed === null || isLater(item, kept.committed))) {
      items[key] = { ...kept, committed: item };
      save(ctx);
    }
    ctx.committed.push({ group, pending });
  }
}

function resend(ctx: StepContext, group: Group, member: NodeId): void {
  const { ballot, items } = diskOf(ctx.state, group);
  const batch: Table<Item> = {};
  for (const key of keysOf(group.missing[member] ?? {}).slice(0, BATCH)) {
    const kept = lookUp(items, key);
    if (kept !== undefined) batch[key] = kept.accepted;
  }
  if (keysOf(batch).length === 0) return;
  send(ctx, member, { kind: 'accept', group: group.id, ballot, through: throughOf(group), items: batch });
}
