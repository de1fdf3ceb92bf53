import { lookUp } from '../../../base/table.ts';
import type { NodeId } from '../../../sim/operation.ts';
import { mark, save, setTimer } from '../../common/step-context.ts';
import { knowledgeOf } from './coordinator.ts';
import { stopWaiting, waitOf } from './locks.ts';
import { abortBranch, commitBranch } from './participant.ts';
import { sendMessage, type StepContext } from './step-context.ts';
import type { Knowledge, Message, TransactionId } from './types.ts';

/**
 * In doubt: the participant has promised and does not know the decision, so it may decide nothing and keeps the
 * accounts locked. It asks the coordinator; with cooperative termination also the other participants, one of which
 * may know, or have not voted (Bernstein, Hadzilacos and Goodman 1987, section 7.4).
 */
export function onDoubt(ctx: StepContext, transaction: TransactionId): void {
  const { durable, knobs, self } = ctx.state;
  const branch = lookUp(durable.prepared, transaction);
  if (branch === undefined) return;
  const { coordinator, participants } = branch;
  const peers = participants.filter((each) => each !== self && each !== coordinator);
  for (const node of [coordinator, ...(knobs.cooperative ? peers : [])]) {
    sendMessage(ctx, node, { kind: 'decision-request', transaction, coordinator });
  }
  setTimer(ctx, `doubt-${transaction}`, knobs.retryAfter);
}

export function onDecisionRequest(
  ctx: StepContext,
  from: NodeId,
  { transaction, coordinator }: Message & { kind: 'decision-request' },
): void {
  const isCoordinator = coordinator === ctx.state.self;
  const knowledge = isCoordinator ? knowledgeOf(ctx.state, transaction) : knowledgeOfPeer(ctx, transaction);
  sendMessage(ctx, from, { kind: 'decision-response', transaction, knowledge });
}

export function onDecisionResponse(
  ctx: StepContext,
  from: NodeId,
  { transaction, knowledge }: Message & { kind: 'decision-response' },
): void {
  const { durable, self } = ctx.state;
  const branch = lookUp(durable.prepared, transaction);
  if (branch === undefined || knowledge === 'unknown') return;
  if (knowledge === 'committed') {
    mark(ctx, 'commit', `${self} learns from ${from} that ${transaction} is committed`);
    commitBranch(ctx, transaction, branch);
    sendMessage(ctx, branch.coordinator, { kind: 'ack', transaction });
  } else {
    mark(ctx, 'abort', `${self} learns from ${from} that ${transaction} is aborted`);
    abortBranch(ctx, transaction, branch);
  }
}

/** A node that has not voted promises never to vote yes: then both may give up, whatever the coordinator does. */
function knowledgeOfPeer(ctx: StepContext, transaction: TransactionId): Knowledge {
  const { durable } = ctx.state;
  const outcome = lookUp(durable.outcomes, transaction);
  if (outcome !== undefined) return outcome;
  if (lookUp(durable.prepared, transaction) !== undefined) return 'unknown';
  const wait = waitOf(ctx.state, transaction);
  if (wait !== null) stopWaiting(ctx, wait);
  durable.outcomes[transaction] = 'aborted';
  save(ctx);
  return 'not-voted';
}
