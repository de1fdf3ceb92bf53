import { reply, send, type StepContextOf } from '../common/step-context.ts';
import type { Requester, QuorumShape, QuorumState, Reply, Work } from './types.ts';

export type StepContext = StepContextOf<QuorumShape>;

/**
 * A new request ID. It includes the number of this node's start, so that responses from before a crash match nothing.
 */
export function nextId(state: QuorumState): string {
  state.started++;
  return `${state.incarnation}.${state.started}`;
}

export function endWork(ctx: StepContext, work: Work): void {
  delete ctx.state.work[work.id];
  ctx.outputs.push({ kind: 'cancel-timer', timer: `wait-${work.id}` });
}

/** The error from a node that is down or not a member. */
export const REFUSED = 'connection refused';

/** The error when a forwarded write's coordinator does not report the outcome. */
export const NO_ANSWER = 'no answer from the coordinator';

/** Sends the outcome. If an earlier coordinator may have executed the write, a definite failure becomes unknown. */
export function respond(ctx: StepContext, requester: Requester, answer: Reply): void {
  if (requester.kind === 'node') {
    send(ctx, requester.node, { kind: 'outcome', id: requester.id, reply: answer });
    return;
  }
  const isDoubtful = requester.doubtful && answer.kind === 'refused' && answer.class === 'fail';
  const adjusted: Reply = isDoubtful ? { kind: 'refused', class: 'info', error: NO_ANSWER } : answer;
  reply(ctx, requester.node, requester.id, adjusted);
}
