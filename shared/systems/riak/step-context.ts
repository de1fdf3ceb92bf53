import { cancelTimer, reply, send, setTimer, type StepContextOf } from '../common/step-context.ts';
import { REQUEST_TIMEOUT } from './constants.ts';
import { REQUEST_TIMED_OUT } from './errors.ts';
import type { Requester, Reply, RiakShape, RiakState, Work } from './types.ts';

// Bookkeeping for the requests that a Riak node has in progress (`state.work`): their IDs, timeouts and replies.

export type StepContext = StepContextOf<RiakShape>;

/** Registers a request in progress, and starts its timeout. */
export function startWork(ctx: StepContext, work: Work, limit = REQUEST_TIMEOUT): void {
  ctx.state.work[work.id] = work;
  setTimer(ctx, `wait-${work.id}`, limit);
}

export function endWork(ctx: StepContext, work: Work): void {
  delete ctx.state.work[work.id];
  cancelTimer(ctx, `wait-${work.id}`);
}

export function nextId(state: RiakState): string {
  state.started++;
  return String(state.started);
}

/**
 * Sends the outcome to the node that forwarded the request, or to the client. If another coordinator may have applied
 * the write (`doubtful`), a definite failure (`fail`) becomes a timeout with an unknown outcome (`info`).
 */
export function respond(ctx: StepContext, requester: Requester, answer: Reply): void {
  if (requester.kind === 'node') {
    send(ctx, requester.node, { kind: 'outcome', id: requester.id, reply: answer });
    return;
  }
  const isDoubtful = requester.doubtful && answer.kind === 'refused' && answer.class === 'fail';
  reply(ctx, requester.node, requester.id, isDoubtful ? { ...REQUEST_TIMED_OUT, class: 'info' } : answer);
}
