import type { NodeId } from '../../sim/operation.ts';
import { COMMANDS, PULLING, REPORTING } from './connections.ts';
import { requestVote } from './election.ts';
import { onPullingClosed } from './fetch.ts';
import { lose, onCommandsClosed } from './heartbeat.ts';
import { onReported } from './positions.ts';
import { leaveSource } from './sync-source.ts';
import type { StepContext } from './step-context.ts';

/** A member has closed a connection. */
export function onClosed(ctx: StepContext, from: NodeId, lane: number): void {
  switch (lane) {
    case COMMANDS:
      onCommandsClosed(ctx, from);
      requestVote(ctx, from);
      return;
    case PULLING:
      onPullingClosed(ctx, from);
      return;
    case REPORTING:
      onReported(ctx, from);
      return;
  }
}

/** A member's process died. */
export function onDisconnected(ctx: StepContext, from: NodeId): void {
  if (ctx.state.source === from) leaveSource(ctx);
  onReported(ctx, from);
  lose(ctx, from, 'its connections were reset');
}
