import type { NodeId } from '../../sim/operation.ts';
import { call, type Call, type ClientContext, serversFrom } from './client.ts';
import { isAvailable } from './detector.ts';
import type { Task } from './task.ts';

/**
 * Hinted handoff (store/slop/HintedHandoff.java): once a write has its quorum, the client asks another node to
 * keep it for each owner that missed it. That node may be an owner too (HandoffToAnyStrategy.java). These slops count for no quorum; of a write that failed there are none.
 */
export function handOff(ctx: ClientContext, task: Task, owners: readonly NodeId[]): void {
  const { write, operation } = task;
  if (write === null || !ctx.state.knobs.hintedHandoff) return;
  for (const owner of owners) keepSomewhere(ctx, { owner, key: operation.key, write, tried: [] });
}

/** The node that was to keep a slop has not answered: the next one is asked. */
export function onSlopFailed(
  ctx: ClientContext,
  { owner, key, write, tried, node }: Call & { purpose: 'slop' },
): void {
  keepSomewhere(ctx, { owner, key, write, tried: [...tried, node] });
}

type StoredHint = Omit<Call & { purpose: 'slop' }, 'node' | 'purpose'>;

function keepSomewhere(ctx: ClientContext, slop: StoredHint): void {
  const { state } = ctx;
  const { owner, key, write, tried } = slop;
  for (const node of serversFrom(state, key)) {
    if (node === owner || tried.includes(node) || !isAvailable(state.detector, node)) continue;
    call(ctx, { node, purpose: 'slop', ...slop }, { kind: 'slop', owner, key, write });
    return;
  }
}
