import type { NodeId } from '../../sim/operation.ts';
import type { HBaseMessage, StepContext } from './types.ts';

/** Sends to a process on any node. Delivery on this node takes no time. */
export function sendMessage(ctx: StepContext, to: NodeId, message: HBaseMessage): void {
  if (to === ctx.state.self) ctx.local.push(message);
  else ctx.outputs.push({ kind: 'send', to, message });
}
