import { unreachable as closed } from '../../base/assert.ts';
import type { NodeId } from '../../sim/operation.ts';
import { mark, send } from '../common/step-context.ts';
import { ADMIN_ERRORS, nameOf } from './admin-errors.ts';
import { callNode, endCall, lost, unreachable } from './calls.ts';
import { isSamePlan, plannedRing } from './claimant.ts';
import { accept } from './gossip.ts';
import { isUp } from './liveness.ts';
import { ringOf } from './membership.ts';
import {
  allMembers,
  changedBy,
  isReady,
  membersWith,
  type Ring,
  statusOf,
  withStatus,
} from './ring-state.ts';
import { respond, type StepContext } from './step-context.ts';
import type { AdminRequest, Call, ClaimantCall, Staged } from './admin-types.ts';
import type { Requester, CallWork, Message, Reply } from './types.ts';

/** The commands that an administrator runs at this node: `riak admin cluster` or `riak admin down`. */
export function onAdminRequest(ctx: StepContext, requester: Requester, request: AdminRequest): void {
  const { state } = ctx;
  const ring = ringOf(state);
  if (request.kind === 'join') startJoin(ctx, requester, request.to);
  else if (ring === null) respond(ctx, requester, certain(ADMIN_ERRORS.notRunning));
  else if (request.kind === 'ping') ping(ctx, requester, request.node);
  else if (request.kind === 'down') respond(ctx, requester, markAsDown(ctx, ring, request.node));
  else if (ring.claimant === state.self) respond(ctx, requester, claim(ctx, ring, request.call));
  else if (!isUp(state, ring.claimant)) respond(ctx, requester, lost(ctx, ring.claimant, request.call));
  else callNode(ctx, requester, ring.claimant, request.call);
}

export function onCall(ctx: StepContext, from: NodeId, id: string, call: Call): void {
  const ring = ringOf(ctx.state);
  const answer = (reply: (Message & { kind: 'called' })['reply']): void =>
    send(ctx, from, { kind: 'called', id, reply });
  if (ring === null) answer(unreachable(ctx.state.self));
  else if (call.kind === 'ping') answer({ kind: 'done' });
  else answer(call.kind === 'ring' ? { kind: 'ring', ring } : claim(ctx, ring, call));
}

export function onCalled(
  ctx: StepContext,
  work: CallWork,
  reply: (Message & { kind: 'called' })['reply'],
): void {
  endCall(ctx, work, reply.kind === 'ring' ? join(ctx, reply.ring) : reply);
}

/**
 * Riak is started at a spare machine, and joins the cluster of another node. It stays `joining` until a plan is
 * committed; to ask again goes on from there.
 */
function startJoin(ctx: StepContext, requester: Requester, to: NodeId): void {
  const { state } = ctx;
  const ring = ringOf(state);
  if (to === state.self) respond(ctx, requester, certain(ADMIN_ERRORS.selfJoin));
  else if (ring === null) callNode(ctx, requester, to, { kind: 'ring' });
  else if (statusOf(ring, state.self) === 'joining') respond(ctx, requester, { kind: 'done' });
  else respond(ctx, requester, certain(ADMIN_ERRORS.alreadyMember));
}

/** The new node adds itself to the other's ring, and gossip tells everybody (riak_core.erl, `standard_join`). */
function join(ctx: StepContext, ring: Ring): Reply {
  const { self } = ctx.state;
  if (ringOf(ctx.state) !== null) return { kind: 'done' };
  mark(ctx, 'members', `${self} is joining`);
  accept(ctx, changedBy(withStatus(ring, self, 'joining'), self));
  return { kind: 'done' };
}

/** `net_adm:ping`: a node that this one has not given up yet is waited for. */
function ping(ctx: StepContext, requester: Requester, node: NodeId): void {
  const { self, nodes } = ctx.state;
  if (node === self) respond(ctx, requester, { kind: 'done' });
  else if (nodes.includes(node)) callNode(ctx, requester, node, { kind: 'ping' });
  else respond(ctx, requester, unreachable(node));
}

/** Nothing waits any more for a member that is marked as down (riak_core.erl, `down`). It keeps its partitions. */
function markAsDown(ctx: StepContext, ring: Ring, node: NodeId): Reply {
  const { self } = ctx.state;
  if (!allMembers(ring).includes(node)) return certain(ADMIN_ERRORS.notMember(`"${nameOf(node)}"`));
  mark(ctx, 'members', `${self} marks ${node} as down`);
  accept(ctx, changedBy(withStatus(ring, node, 'down'), self));
  return { kind: 'done' };
}

/** A node that is taken for the claimant and is it no more notes what is asked, and commits nothing. */
function claim(ctx: StepContext, ring: Ring, call: ClaimantCall): Reply {
  switch (call.kind) {
    case 'leave':
      return stageLeave(ctx, ring, call.node);
    case 'remove':
      return stageRemoval(ctx, ring, call.node);
    case 'plan':
      return plan(ctx, ring);
    case 'commit':
      return commit(ctx, ring);
    default:
      return closed(call);
  }
}

function stageLeave(ctx: StepContext, ring: Ring, node: NodeId): Reply {
  const status = statusOf(ring, node) ?? 'invalid';
  const name = nameOf(node);
  if (status === 'invalid') return certain(ADMIN_ERRORS.notMember(name));
  if (allMembers(ring).length === 1) return certain(ADMIN_ERRORS.onlyMember(name));
  if (status !== 'valid' && status !== 'joining') return certain(ADMIN_ERRORS.alreadyLeaving(name));
  const { leaving, removing, plan: shown } = stagedAt(ctx);
  ctx.state.staged = staged([...leaving, node], without(removing, node), shown);
  return { kind: 'done' };
}

/** `force-remove`: the claimant never removes itself, so somebody else must have taken its place. */
function stageRemoval(ctx: StepContext, ring: Ring, node: NodeId): Reply {
  const name = nameOf(node);
  if (node === ring.claimant) return certain(ADMIN_ERRORS.isClaimant(name));
  if (!allMembers(ring).includes(node)) return certain(ADMIN_ERRORS.notMember(name));
  const { leaving, removing = [], plan: shown } = stagedAt(ctx);
  ctx.state.staged = staged(without(leaving, node), [...removing, node], shown);
  return { kind: 'done' };
}

function plan(ctx: StepContext, ring: Ring): Reply {
  if (!isReady(ring)) return uncertain(ADMIN_ERRORS.cannotPlan);
  const { leaving, removing = [] } = stillStaged(ctx, ring);
  const changes = [
    ...membersWith(ring, 'joining').map((node) => `join ${nameOf(node)}`),
    ...leaving.map((node) => `leave ${nameOf(node)}`),
    ...removing.map((node) => `force-remove ${nameOf(node)}`),
  ];
  if (changes.length > 0) {
    ctx.state.staged = staged(leaving, removing, plannedRing(ring, ctx.state.self, { leaving, removing }));
  }
  return { kind: 'planned', changes };
}

function commit(ctx: StepContext, ring: Ring): Reply {
  const { self } = ctx.state;
  const { plan: shown } = stagedAt(ctx);
  if (shown === null) return uncertain(ADMIN_ERRORS.nothingPlanned);
  if (!isReady(ring)) return uncertain(ADMIN_ERRORS.cannotCommit);
  const changes = stillStaged(ctx, ring);
  const next = plannedRing(ring, self, changes);
  if (ring.claimant !== self) return uncertain(ADMIN_ERRORS.unableToCommit);
  if (!isSamePlan(shown, next)) return uncertain(ADMIN_ERRORS.planChanged);
  delete ctx.state.staged;
  mark(ctx, 'members', `${self} commits: ${next.pending.length} partitions are to change hands`);
  for (const node of changes.removing ?? []) {
    const owned = ring.owners.filter((owner) => owner === node).length;
    mark(ctx, 'members', `${node} is removed by force: its ${owned} partitions begin empty elsewhere`);
  }
  accept(ctx, changedBy(next, self));
  return { kind: 'done' };
}

function stagedAt({ state }: StepContext): Staged {
  return state.staged ?? { leaving: [], plan: null };
}

function stillStaged(ctx: StepContext, ring: Ring): Staged {
  const { leaving, removing = [], plan: shown } = stagedAt(ctx);
  const isMember = (node: NodeId): boolean => allMembers(ring).includes(node);
  return staged(leaving.filter(isMember), removing.filter(isMember), shown);
}

function staged(leaving: readonly NodeId[], removing: readonly NodeId[], shown: Ring | null): Staged {
  const inOrder = (nodes: readonly NodeId[]) => [...new Set(nodes)].sort();
  return {
    leaving: inOrder(leaving),
    ...(removing.length === 0 ? {} : { removing: inOrder(removing) }),
    plan: shown,
  };
}

function without(nodes: readonly NodeId[] = [], node: NodeId): readonly NodeId[] {
  return nodes.filter((other) => other !== node);
}

function certain(error: string): Reply {
  return { kind: 'refused', class: 'fail', error };
}

/** Staged changes stay staged, for whoever commits next. */
function uncertain(error: string): Reply {
  return { kind: 'refused', class: 'info', error };
}
