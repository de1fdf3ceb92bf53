import { setTimer } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import type { Tool } from './membership.ts';
import type { Reply } from './requests.ts';

/** How long a change of the ring waits for gossip to spread it before rows move: RING_DELAY. Milliseconds. */
export const RING_DELAY = 30_000;
/** After how long without an answer streams fail: internode_streaming_tcp_user_timeout. */
export const STREAM_TIMEOUT = 300_000;

/** Looks again in a second. */
export function lookAgain(ctx: StepContext, timer: 'movement' | 'removal' | 'last-resort'): void {
  setTimer(ctx, timer, 1000);
}

export function answerTool(ctx: StepContext, { node, id }: Tool, reply: Reply): void {
  ctx.outputs.push({ kind: 'reply', to: node, id, reply });
}

/** Answers for the last time, and remembers it for who asks once more because that was lost. */
export function endForTool(ctx: StepContext, tool: Tool, reply: Reply): void {
  ctx.state.moved = { ...tool, reply };
  answerTool(ctx, tool, reply);
}
