import type { NodeId } from '../../sim/operation.ts';
import type { HBaseMessage, StepContext } from './types.ts';

/** Tells a process of some node; of this one too, which takes no time. */
export function sendMessage(ctx: StepContext, to: NodeId, message: HBaseMessage): void {
  if (to === ctx.state.self) ctx.local.push(message);
  else ctx.outputs.push({ kind: 'send', to, message });
}
