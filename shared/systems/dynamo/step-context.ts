import { reply, send, type StepContextOf } from '../common/step-context.ts';
import type { Requester, QuorumShape, QuorumState, Reply, Work } from './types.ts';

export type StepContext = StepContextOf<QuorumShape>;

/** An id for new work. It carries the incarnation, so that answers to work before a crash fit nothing. */
export function nextId(state: QuorumState): string {
  state.started++;
  return `${state.incarnation}.${state.started}`;
}

export function endWork(ctx: StepContext, work: Work): void {
  delete ctx.state.work[work.id];
  ctx.outputs.push({ kind: 'cancel-timer', timer: `wait-${work.id}` });
}

/** The error at a node that is down, or no member. */
export const REFUSED = 'connection refused';

/** The error for a writer when a node that was to coordinate has not said how it went. */
export const NO_ANSWER = 'no answer from the coordinator';

/** Sends the outcome to the requester. If doubt remains, a definite failure becomes "unknown". */
export function respond(ctx: StepContext, requester: Requester, answer: Reply): void {
  if (requester.kind === 'node') {
    send(ctx, requester.node, { kind: 'outcome', id: requester.id, reply: answer });
    return;
  }
  const isDoubtful = requester.doubtful && answer.kind === 'refused' && answer.class === 'fail';
  const doubted: Reply = isDoubtful ? { kind: 'refused', class: 'info', error: NO_ANSWER } : answer;
  reply(ctx, requester.node, requester.id, doubted);
}
