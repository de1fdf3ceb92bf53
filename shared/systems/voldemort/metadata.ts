import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { cancelTimer, mark, save } from '../common/step-context.ts';
import { type Cluster, foundedBy, partitionsAt, preferenceList, replicatingPartitions } from './cluster.ts';
import { partitionOf } from '../common/ring.ts';
import type { AdminRequest, Durable, KeyRequest, Reply, StepContext, VoldemortState } from './types.ts';

/** The cluster.xml of this server; null where it belongs to no cluster and was never told of one. */
export function clusterOf(state: VoldemortState): Cluster | null {
  const { durable, self } = state;
  if (durable.cluster !== undefined) return durable.cluster;
  const founders = foundersOf(state);
  return founders.includes(self) ? foundedBy(founders) : null;
}

/** True if a server runs here. */
export function isMember(state: VoldemortState): boolean {
  const { durable, self } = state;
  return (durable.cluster?.nodes ?? foundersOf(state)).includes(self);
}

/** The members at the beginning: where they lie on the ring are the partitions. */
export function foundersOf({ members, nodes }: VoldemortState): readonly NodeId[] {
  return members ?? nodes;
}

/** The nodes that keep a key, by a cluster.xml. */
export function ownersBy(cluster: Cluster, state: VoldemortState, key: string): NodeId[] {
  return preferenceList(cluster, foundersOf(state), key, state.knobs.n);
}

/**
 * Why a client may not ask this server for a key (store/StoreUtils.java, assertValidMetadata). Null: it may; all may
 * until the first change.
 */
export function refuseKey(state: VoldemortState, { key }: KeyRequest): Reply | null {
  const { self, knobs, durable } = state;
  if (!isMember(state)) return NOT_RUNNING;
  if (durable.cluster === undefined || ownersBy(durable.cluster, state, key).includes(self)) return null;
  const { owners } = durable.cluster;
  const partitions = replicatingPartitions(owners, partitionOf(key, foundersOf(state)), knobs.n);
  const error = `Client accessing key belonging to partitions [${partitions.join(', ')}] not present at ${self}`;
  return { kind: 'invalid-metadata', error };
}

/** The answer of a machine that belongs to no cluster. */
export const NOT_RUNNING: Reply = { kind: 'unreachable', error: 'Connection refused' };

/** A tool sets cluster.xml, and may end what a rebalance has left (`vadmin meta set`, `meta clear-rebalance`). */
export function setCluster(
  ctx: StepContext,
  { cluster, clearRebalance }: AdminRequest & { kind: 'set-cluster' },
): void {
  const { state } = ctx;
  change(ctx, cluster);
  if (clearRebalance) {
    forgetFetches(ctx, keysOf(state.fetches ?? {}));
    setRebalancing(ctx, null);
  }
}

/**
 * A change of cluster.xml and of what this server is to fetch, both or none (server/rebalance/Rebalancer.java,
 * rebalanceStateChange). Until it has fetched all it is REBALANCING_MASTER_SERVER.
 */
export function changeState(
  ctx: StepContext,
  { cluster, source, tasks, rollback }: AdminRequest & { kind: 'change-state' },
): Reply {
  const { state } = ctx;
  const donors = tasks.map(({ donor }) => donor);
  const before = state.durable.rebalancing?.tasks ?? [];
  const twice = before.find(({ donor }) => donors.includes(donor));
  if (twice !== undefined && !rollback) {
    const error = `Could not add steal information since a plan for the same donor node ${twice.donor} already exists`;
    return { kind: 'refused', error };
  }
  change(ctx, { ...cluster, version: (clusterOf(state)?.version ?? 0) + 1 });
  const after = rollback ? before.filter(({ donor }) => !donors.includes(donor)) : [...before, ...tasks];
  forgetFetches(ctx, donors);
  // When all goes back because something could not be fetched, nobody tells those that still have to fetch.
  const isLeft = rollback && donors.length === 0 && before.length > 0;
  if (!isLeft) setRebalancing(ctx, rollback && after.length === 0 ? null : { source, tasks: after });
  return DONE;
}

/** True if this server has partitions to fetch. */
export function isRebalancing({ durable }: VoldemortState): boolean {
  return (durable.rebalancing?.tasks.length ?? 0) > 0;
}

/** Sets what is left to fetch; null: nothing, and nothing to go back to. */
export function setRebalancing(ctx: StepContext, rebalancing: Durable['rebalancing'] | null): void {
  const { durable, self } = ctx.state;
  const was = isRebalancing(ctx.state);
  if (rebalancing) durable.rebalancing = rebalancing;
  else delete durable.rebalancing;
  save(ctx);
  const is = isRebalancing(ctx.state);
  if (was !== is) mark(ctx, 'role', `${self} is ${is ? 'REBALANCING_MASTER_SERVER' : 'NORMAL_SERVER'}`);
}

/**
 * The server that one that is rebalancing has to ask for a key: the one that was in its place before, if that is
 * another.
 */
export function donorOf(state: VoldemortState, key: string): NodeId | null {
  const { durable, self } = state;
  const { rebalancing, cluster } = durable;
  if (rebalancing === undefined || cluster === undefined || !isRebalancing(state)) return null;
  const place = ownersBy(cluster, state, key).indexOf(self);
  const donor = ownersBy(rebalancing.source, state, key)[place];
  return donor === undefined || donor === self ? null : donor;
}

function forgetFetches(ctx: StepContext, donors: readonly NodeId[]): void {
  const { fetches } = ctx.state;
  for (const donor of donors) {
    if (fetches === undefined || lookUp(fetches, donor) === undefined) continue;
    delete fetches[donor];
    cancelTimer(ctx, `steal-${donor}`);
  }
}

const DONE: Reply = { kind: 'done' };

function change(ctx: StepContext, cluster: Cluster): void {
  const { durable, self } = ctx.state;
  durable.cluster = cluster;
  save(ctx);
  const count = partitionsAt(cluster, self).length;
  const has = cluster.nodes.includes(self) ? `has ${count} partitions` : 'is not in it';
  mark(ctx, 'members', `${self}: cluster.xml ${cluster.version}, ${self} ${has}`);
}
