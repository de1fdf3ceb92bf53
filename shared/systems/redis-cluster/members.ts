import { keysOf, lookUp, type Table } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { closeAll, closeFor, rangesOwnedIn, setOwner } from './owners.ts';
import { dropReplica, lead } from './replication.ts';
import { cancelTimer, close, setTimer, save } from '../common/step-context.ts';
import { REPLICATION } from './streams.ts';
import {
  CRON,
  isMaster,
  knows,
  mark,
  memberOf,
  reconfigured,
  REPLICATION_CRON,
  type StepContext,
} from './step-context.ts';

/** A node that was removed is not taken in again for so long because others tell of it: CLUSTER_BLACKLIST_TTL. */
const FORGOTTEN_FOR = 60_000;

/** Takes a node in: a master without slots until it says otherwise. */
export function addNode(ctx: StepContext, node: NodeId): void {
  const { state } = ctx;
  state.founders ??= [...state.nodes];
  state.durable.members[node] = { configEpoch: 0, master: null, failed: false };
  state.nodes.push(node);
  state.pongs.push(ctx.now);
  reconfigured(ctx);
}

/** A node that was told to meet another, or was met, has its part in a cluster from then on. */
export function becomeMember(ctx: StepContext): void {
  const { state, now } = ctx;
  const { durable } = state;
  if (durable.isMember) return;
  durable.isMember = true;
  delete durable.hasNewId;
  state.startedAt = now;
  setTimer(ctx, 'cron', CRON);
  setTimer(ctx, 'replication', REPLICATION_CRON);
  lead(state);
  mark(ctx, 'role', 'belongs to a cluster now');
  reconfigured(ctx);
}

/** CLUSTER RESET SOFT: the node belongs to no cluster any more, and keeps nothing. Returns the error, or null. */
export function leave(ctx: StepContext): string | null {
  const { state } = ctx;
  const { durable, self } = state;
  const { master } = memberOf(state, self);
  if (master === null && keysOf(state.data).length > 0) {
    return "ERR CLUSTER RESET can't be called with master nodes containing keys";
  }
  if (master !== null) close(ctx, master, REPLICATION);
  for (const node of [...state.nodes]) if (node !== self) removeNode(ctx, node);
  for (const range of rangesOwnedIn(durable, self)) setOwner(durable, range, null);
  state.data = {};
  durable.isMember = false;
  closeAll(durable);
  for (const node of keysOf(state.replication.replicas)) dropReplica(ctx, node);
  lead(state);
  state.election = null;
  state.isClusterOk = false;
  cancelTimer(ctx, 'cron');
  cancelTimer(ctx, 'replication');
  mark(ctx, 'role', 'belongs to no cluster any more');
  save(ctx);
  return null;
}

/** Forgets a node, and all that was known of it. Its slots are nobody's then. A replica stays attached: that is a connection of its own. */
export function removeNode(ctx: StepContext, node: NodeId): void {
  const { state } = ctx;
  const { durable } = state;
  state.founders ??= [...state.nodes];
  const place = state.nodes.indexOf(node);
  state.nodes.splice(place, 1);
  state.pongs.splice(place, 1);
  for (const range of rangesOwnedIn(durable, node)) setOwner(durable, range, null);
  closeFor(durable, node);
  const tables: Table<unknown>[] = [
    durable.members,
    state.pings,
    state.connectedAt,
    state.suspects,
    state.failures,
    state.reports,
    state.votes,
    state.offsets,
    state.orphans ?? {},
  ];
  for (const table of tables) delete table[node];
  for (const reported of keysOf(state.reports)) delete state.reports[reported]?.[node];
  for (const other of keysOf(durable.members)) {
    const member = memberOf(state, other);
    if (member.master === node) member.master = null;
  }
  reconfigured(ctx);
}

/** CLUSTER FORGET. Returns the error, or null. */
export function forget(ctx: StepContext, node: NodeId): string | null {
  const { state } = ctx;
  if (node === state.self) return "ERR I tried hard but I can't forget myself...";
  if (!knows(state, node)) return isForgotten(ctx, node) ? null : `ERR Unknown node ${node}`;
  if (memberOf(state, state.self).master === node) return "ERR Can't forget my master!";
  remember(ctx, node, FORGOTTEN_FOR);
  removeNode(ctx, node);
  return null;
}

/** Others tell whom they were told to forget, so that no node has to be told by itself. */
export function forgetToo(ctx: StepContext, forgotten: Readonly<Table<number>>): void {
  const { state } = ctx;
  for (const node of keysOf(forgotten)) {
    if (node === state.self || !knows(state, node) || memberOf(state, state.self).master === node) continue;
    remember(ctx, node, forgotten[node] ?? 0);
    removeNode(ctx, node);
  }
}

export function isForgotten({ state, now }: StepContext, node: NodeId): boolean {
  return (lookUp(state.forgotten ?? {}, node) ?? now) > now;
}

/** The other members that this node takes for replicas of a master. */
export function replicasOf({ state }: StepContext, master: NodeId): NodeId[] {
  return state.nodes.filter((node) => !isMaster(state, node) && memberOf(state, node).master === master);
}

function remember({ state, now }: StepContext, node: NodeId, time: number): void {
  (state.forgotten ??= {})[node] = now + time;
}
