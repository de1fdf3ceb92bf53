import { reply, send, type StepContextOf } from '../common/step-context.ts';
import type { Requester, QuorumShape, QuorumState, Reply, Work } from './types.ts';

// Helpers for the life of a request at a Dynamo node, shared by reads, writes and forwarded writes.

/** What every handler receives: the node's state, the time, a random number and the step's outputs so far. */
export type StepContext = StepContextOf<QuorumShape>;

/** A new request ID. It includes the node's start count, so that responses from before a crash match nothing. */
export function nextId(state: QuorumState): string {
  state.started++;
  return `${state.incarnation}.${state.started}`;
}

/** Forgets a request and cancels its timeout. */
export function endWork(ctx: StepContext, work: Work): void {
  delete ctx.state.work[work.id];
  ctx.outputs.push({ kind: 'cancel-timer', timer: `wait-${work.id}` });
}

/** The error from a node that is down or not a member. */
export const REFUSED = 'connection refused';

/** The error when a forwarded write's coordinator does not report the outcome. */
export const NO_ANSWER = 'no answer from the coordinator';

/**
 * Sends the outcome to the client, or to the node that forwarded the request. If an earlier coordinator may have
 * executed the write (`doubtful`), a definite failure (`fail`) is reported as an unknown outcome (`info`).
 */
export function respond(ctx: StepContext, requester: Requester, answer: Reply): void {
  if (requester.kind === 'node') {
    send(ctx, requester.node, { kind: 'outcome', id: requester.id, reply: answer });
    return;
  }
  const isDoubtful = requester.doubtful && answer.kind === 'refused' && answer.class === 'fail';
  const adjusted: Reply = isDoubtful ? { kind: 'refused', class: 'info', error: NO_ANSWER } : answer;
  reply(ctx, requester.node, requester.id, adjusted);
}
