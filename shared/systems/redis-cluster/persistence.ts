// Redis's persistence: periodic RDB snapshots and, optionally, the append-only file. Without that file, a crash loses
// every write since the last snapshot. `markDirty` tells the simulator to save what `diskOf` returns.

import { markDirty } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import type { Durable, RedisState } from './types.ts';

/** The default `save` points of redis.conf: a snapshot is due after this many milliseconds and changes. */
const SAVE_POINTS = [
  { after: 3_600_000, changes: 1 },
  { after: 300_000, changes: 100 },
  { after: 60_000, changes: 10_000 },
];

/** What survives a crash. The append-only file has every write: `appendfsync` matters only if the kernel dies. */
export function diskOf({ durable, data, knobs }: RedisState): Durable {
  return knobs.appendOnly ? { ...durable, snapshot: data } : durable;
}

export function recordChange(ctx: StepContext): void {
  ctx.state.unsavedChanges++;
  if (ctx.state.knobs.appendOnly) markDirty(ctx);
}

export function snapshotIfDue(ctx: StepContext): void {
  const { savedAt, unsavedChanges } = ctx.state;
  const isDue = SAVE_POINTS.some(
    ({ after, changes }) => unsavedChanges >= changes && ctx.now - savedAt > after,
  );
  if (isDue) takeSnapshot(ctx);
}

export function takeSnapshot(ctx: StepContext): void {
  const { state } = ctx;
  state.durable.snapshot = { ...state.data };
  state.savedAt = ctx.now;
  state.unsavedChanges = 0;
  markDirty(ctx);
}
