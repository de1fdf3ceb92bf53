import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { cancelTimer, close, mark, save, send, setTimer } from '../common/step-context.ts';
import { partitionOf } from '../common/ring.ts';
import { FETCHES } from './connections.ts';
import { foundersOf, isMember, ownersBy, setRebalancing } from './metadata.ts';
import { put } from './storage.ts';
import type { AdminRequest, Message, Reply, StepContext } from './types.ts';

/**
 * A tool has this server fetch what a plan says, and asks how it goes (server/rebalance/Rebalancer.java,
 * rebalanceNode). Only the plan is on disk: who restarts fetches no more, and stays in its state.
 */
export function onSteal(ctx: StepContext, { task, again }: AdminRequest & { kind: 'steal' }): Reply {
  const { state } = ctx;
  const { donor } = task;
  const known = lookUp(state.fetches ?? {}, donor);
  if (known !== undefined) return { kind: 'stealing', status: known.status };
  if (again) return { kind: 'refused', error: 'No operation found' };
  if (state.durable.rebalancing?.tasks.some((other) => other.donor === donor) !== true) {
    return { kind: 'refused', error: `Voldemort server ${state.self} not in rebalancing state` };
  }
  (state.fetches ??= {})[donor] = { task, status: 'running' };
  setTimer(ctx, `steal-${donor}`, FETCH_TIMEOUT);
  send(ctx, donor, { kind: 'fetch', partitions: task.partitions });
  return { kind: 'stealing', status: 'running' };
}

/** The donor gives all that it has of some partitions, and keeps it. */
export function onFetch(ctx: StepContext, from: NodeId, partitions: readonly number[]): void {
  const { state } = ctx;
  const { data } = state.durable;
  const isWanted = (key: string): boolean => partitions.includes(partitionOf(key, foundersOf(state)));
  const entries = keysOf(data)
    .filter(isWanted)
    .map((key) => [key, lookUp(data, key) ?? []] as const);
  send(ctx, from, { kind: 'fetched', partitions, entries });
}

/** Keys that have come are kept beside what clients have written meanwhile; versions that are older are ignored. */
export function onFetched(
  ctx: StepContext,
  donor: NodeId,
  { partitions, entries }: Message & { kind: 'fetched' },
): void {
  const { state } = ctx;
  const { rebalancing } = state.durable;
  const fetch = lookUp(state.fetches ?? {}, donor);
  if (rebalancing === undefined || fetch?.status !== 'running') return;
  if (fetch.task.partitions.join() !== partitions.join()) return;
  for (const [key, versions] of entries) for (const version of versions) put(ctx, key, version);
  fetch.status = 'done';
  cancelTimer(ctx, `steal-${donor}`);
  mark(ctx, 'handoff', `${state.self} has fetched ${partitions.length} partitions from ${donor}`);
  const left = rebalancing.tasks.filter((task) => task.donor !== donor);
  setRebalancing(ctx, left.length > 0 ? { ...rebalancing, tasks: left } : null);
}

/** The donor was not heard of for too long. */
export function onFetchTimeout(ctx: StepContext, donor: NodeId): void {
  close(ctx, donor, FETCHES);
  onFetchFailed(ctx, donor);
}

/** The connection to the donor is gone. */
export function onFetchFailed(ctx: StepContext, donor: NodeId): void {
  const fetch = lookUp(ctx.state.fetches ?? {}, donor);
  if (fetch?.status !== 'running') return;
  fetch.status = 'failed';
  cancelTimer(ctx, `steal-${donor}`);
}

/** Deletes what belongs to others by the cluster.xml of this server (`vadmin repair-job`). */
export function repair(ctx: StepContext): void {
  const { state } = ctx;
  const { data, cluster } = state.durable;
  if (cluster === undefined || !isMember(state)) return;
  const foreign = keysOf(data).filter((key) => !ownersBy(cluster, state, key).includes(state.self));
  if (foreign.length === 0) return;
  for (const key of foreign) delete data[key];
  save(ctx);
  mark(ctx, 'truncate', `${state.self} deletes what is not its own: ${foreign.join(', ')}`);
}

/** Milliseconds. The real one waits for its admin socket: a minute to open it, and a day for what comes over it. */
const FETCH_TIMEOUT = 60_000;
