// Timeouts and reply helpers shared by the admin commands. The tool is their caller, such as `nodetool`.

import { setTimer } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import type { AdminCaller } from './membership.ts';
import type { Reply } from './requests.ts';

/** Cassandra's RING_DELAY: how long a ring change waits for gossip to spread a status or bring news, in ms. */
export const RING_DELAY = 30_000;
/** How long a streaming session may take before it is given up, in ms (internode_streaming_tcp_user_timeout). */
export const STREAM_TIMEOUT = 300_000;

/** Checks a command's progress again in a second. */
export function schedulePoll(ctx: StepContext, timer: 'movement' | 'removal' | 'last-resort'): void {
  setTimer(ctx, timer, 1000);
}

export function replyToAdmin(ctx: StepContext, { node, id }: AdminCaller, reply: Reply): void {
  ctx.outputs.push({ kind: 'reply', to: node, id, reply });
}

/** Sends the final reply, and keeps it in `state.moved` in case it is lost and the tool polls again. */
export function finishCommand(ctx: StepContext, tool: AdminCaller, reply: Reply): void {
  ctx.state.moved = { ...tool, reply };
  replyToAdmin(ctx, tool, reply);
}
