import { keysOf, lookUp } from '../../base/table.ts';
import { save, send, setTimer } from '../common/step-context.ts';
import type { StepContext } from './types.ts';

/** replicator.ini: checkpoint_interval. */
const CHECKPOINT_INTERVAL = 30_000;

/** A target has more than before: that is to be noted in a while. */
export function noteProgress(ctx: StepContext): void {
  const { state } = ctx;
  if (state.checkpointing) return;
  state.checkpointing = true;
  setTimer(ctx, 'checkpoint', CHECKPOINT_INTERVAL);
}

/** Notes on both sides how far each target is. Every half minute, while there is progress. */
export function onCheckpointTimer(ctx: StepContext): void {
  const { state } = ctx;
  state.checkpointing = false;
  for (const target of keysOf(state.jobs)) {
    const job = lookUp(state.jobs, target);
    if (job === undefined || job.through <= (lookUp(state.durable.sent, target) ?? 0)) continue;
    state.durable.sent[target] = job.through;
    save(ctx);
    send(ctx, target, { kind: 'checkpoint', sequence: job.through });
  }
}
