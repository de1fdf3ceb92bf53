import { canonical } from '../../base/json.ts';
import { keysOf, lookUp } from '../../base/table.ts';
import type { NodeId } from '../../sim/operation.ts';
import { close, mark, save, send, setTimer } from '../common/step-context.ts';
import { SLOPS } from './connections.ts';
import { clusterOf, isMember } from './metadata.ts';
import { put, remove } from './storage.ts';
import type { Slop, StepContext } from './types.ts';

export function keepSlop(ctx: StepContext, owner: NodeId, key: string, write: Slop['write']): void {
  const { self, durable } = ctx.state;
  const slops = lookUp(durable.slops, owner) ?? [];
  if (slops.some((slop) => slop.key === key && canonical(slop.write) === canonical(write))) return;
  durable.slops[owner] = [...slops, { id: ++durable.kept, key, write }];
  save(ctx);
  mark(ctx, 'hint', `${self} keeps a slop for ${owner}: ${key}`);
  keepPushing(ctx);
}

/**
 * The slop pusher: all there is goes out, over new connections, and what arrives is forgotten here. Every five minutes. Slops for a node that
 * has left are forgotten, too, and a node that has left pushes nothing
 * (server/scheduler/slop/StreamingSlopPusherJob.java).
 */
export function onSlopTimer(ctx: StepContext): void {
  const { state } = ctx;
  state.pushing = false;
  if (!isMember(state)) return;
  for (const owner of keysOf(state.durable.slops)) {
    const slops = lookUp(state.durable.slops, owner) ?? [];
    if (clusterOf(state)?.nodes.includes(owner) === true) {
      close(ctx, owner, SLOPS);
      send(ctx, owner, { kind: 'push', slops });
    } else
      dropSlops(
        ctx,
        owner,
        slops.map(({ id }) => id),
      );
  }
  keepPushing(ctx);
}

export function keepPushing(ctx: StepContext): void {
  const { state } = ctx;
  if (state.pushing || keysOf(state.durable.slops).length === 0 || !isMember(state)) return;
  state.pushing = true;
  setTimer(ctx, 'slops', state.knobs.slopInterval);
}

export function takeSlops(ctx: StepContext, from: NodeId, slops: readonly Slop[]): void {
  for (const { key, write } of slops) {
    if ('deleted' in write) remove(ctx, key, write.deleted);
    else if (put(ctx, key, write) === null) {
      mark(ctx, 'handoff', `${ctx.state.self} gets ${key} from ${from}'s slops`);
    }
  }
  send(ctx, from, { kind: 'pushed', ids: slops.map(({ id }) => id) });
}

export function dropSlops(ctx: StepContext, owner: NodeId, ids: readonly number[]): void {
  const { slops } = ctx.state.durable;
  const before = lookUp(slops, owner) ?? [];
  const left = before.filter(({ id }) => !ids.includes(id));
  if (left.length === before.length) return;
  if (left.length > 0) slops[owner] = left;
  else delete slops[owner];
  save(ctx);
}
