import type { NodeId } from '../../sim/operation.ts';
import type { MarkName } from '../../sim/protocol.ts';
import { logEvent as markOf, send as sendOf, type StepContextOf } from '../common/step-context.ts';
import type { Message } from './messages.ts';
import type { MongoDb } from './types.ts';

/** A step that changes the vote, the oplog, the commit point or the configuration must write to disk. */
export interface StepContext extends StepContextOf<MongoDb> {
  /** Set when the oplog or the commit point has advanced, so that waiting fetches and clients are checked. */
  grown: boolean;
  /** Set when a member's oplog position has changed, so that it is counted or reported to the sync source. */
  moved: boolean;
}

type WithoutTerm<M> = M extends unknown ? Omit<M, 'term'> : never;

/** Sends a message, stamped with this member's term. */
export function send(ctx: StepContext, to: NodeId, message: WithoutTerm<Message>): void {
  sendOf(ctx, to, { ...message, term: ctx.state.term });
}

export function logEvent(ctx: StepContext, name: MarkName, text: string): void {
  markOf(ctx, name, text, ctx.state.term);
}
