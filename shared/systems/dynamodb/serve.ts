import { equal } from '../../base/json.ts';
import { lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { mark } from '../common/step-context.ts';
import { diskOf, groupAt, leaderOf, post } from './group.ts';
import { change, valueOf } from './items.ts';
import { hasLease, propose } from './leader.ts';
import { regionOfGroup } from './placement.ts';
import { confirmReplica, ship } from './regions.ts';
import type { Committed, Group, Message, Reply, Request, StepContext } from './types.ts';

type Ask = Extract<Message, { readonly kind: 'ask' }>;

/**
 * A storage node is asked. Eventually consistent reads are answered by any replica from what it knows to be on a
 * majority; everything else only by the leader, and only while its lease lasts.
 */
export function onAsk(ctx: StepContext, from: NodeId, { id, group: name, region, request }: Ask): void {
  const group = groupAt(ctx.state, name);
  if (group === undefined) return;
  const { key } = request;
  const { items } = diskOf(ctx.state, group);
  const answer = (reply: Reply): void => post(ctx, from, { kind: 'answer', group: name, id, reply });
  if (request.kind === 'get' && !request.consistent) {
    answer({ kind: 'item', value: valueOf(lookUp(items, key)?.committed) });
  } else if (!hasLease(ctx, group)) {
    post(ctx, from, { kind: 'not-leader', group: name, id, leader: believed(ctx, group) });
  } else if (request.kind === 'get') {
    answer({ kind: 'item', value: valueOf(lookUp(items, key)?.committed) });
  } else {
    const refusal = update(ctx, from, group, id, region, request);
    if (refusal !== null) answer(refusal);
  }
}

/** A proposal is on a majority: whoever asked is told, and other Regions hear of it. */
export function onCommitted(ctx: StepContext, { group, pending }: Committed): void {
  const { asker: requester, item, key } = pending;
  if (requester === null) return;
  if (requester.kind === 'region') {
    confirmReplica(ctx, group, key, requester);
    return;
  }
  mark(ctx, 'commit', `${ctx.state.self}: ${key} is on a majority of ${group.id}`);
  const reply = { kind: 'done', value: valueOf(item) } as const;
  post(ctx, requester.node, { kind: 'answer', group: group.id, id: requester.id, reply });
  ship(ctx, group, key, item);
}

/** Null: it is proposed, and answered when it is on a majority. */
function update(
  ctx: StepContext,
  from: NodeId,
  group: Group,
  id: number,
  region: number,
  request: Extract<Request, { readonly kind: 'update' }>,
): Reply | null {
  const { key, condition } = request;
  // In a table that is one for all Regions: two of them write the same item at once.
  const isContended = group.pending.some(
    ({ key: busy, asker: requester }) =>
      busy === key && requester?.kind === 'router' && requester.region !== region,
  );
  if (isContended) return { kind: 'write-conflict' };
  const before = lookUp(diskOf(ctx.state, group).items, key)?.accepted;
  if (condition !== undefined && !equal(valueOf(before), condition)) return { kind: 'condition-failed' };
  const changed = change(valueOf(before), request.update);
  if (changed === null) return { kind: 'wrong-type' };
  const at = Math.max(ctx.now, (before?.at ?? ctx.now - 1) + 1);
  const item = { ...changed, at, region: regionOfGroup(group.id), ballot: 0, sequence: 0 };
  propose(ctx, group, key, item, { kind: 'router', node: from, id, region });
  return null;
}

/** The replica that this one takes for the leader; null where it leads itself without a lease, or has heard nobody. */
function believed(ctx: StepContext, group: Group): NodeId | null {
  const leader = leaderOf(group, diskOf(ctx.state, group).ballot);
  return leader === ctx.state.self || group.role !== 'follower' ? null : leader;
}
