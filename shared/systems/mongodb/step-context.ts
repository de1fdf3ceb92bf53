import type { NodeId } from '../../sim/operation.ts';
import type { MarkName } from '../../sim/protocol.ts';
import { mark as markOf, send as sendOf, type StepContextOf } from '../common/step-context.ts';
import type { Message } from './messages.ts';
import type { MongoDb } from './types.ts';

/** A step that changes the vote, the oplog, the commit point or the configuration sets `save`. */
export interface StepContext extends StepContextOf<MongoDb> {
  /** The oplog or the commit point has changed: those who wait for it must hear. */
  grown: boolean;
  /** How far this or another member is has changed: primary and source must hear. */
  moved: boolean;
}

type WithoutTerm<M> = M extends unknown ? Omit<M, 'term'> : never;

/** Sends with this member's term. */
export function send(ctx: StepContext, to: NodeId, message: WithoutTerm<Message>): void {
  sendOf(ctx, to, { ...message, term: ctx.state.term });
}

export function mark(ctx: StepContext, name: MarkName, text: string): void {
  markOf(ctx, name, text, ctx.state.term);
}
