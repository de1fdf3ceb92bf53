import { keysOf, lookUp } from '../../../base/table.ts';
import type { NodeId } from '../../../sim/operation.ts';
import { cancelTimer, choose, mark, reply, save, setTimer } from '../../common/step-context.ts';
import { ERRORS, notAnAmount } from './errors.ts';
import { ownerOf, participantsOf } from './shards.ts';
import { sendMessage, type StepContext } from './step-context.ts';
import type {
  CrashPoint,
  Knowledge,
  OpenTransaction,
  Request,
  TransactionId,
  TwoPhaseState,
} from './types.ts';

/** Phase one: everybody whose account changes is asked to promise it. */
export function onTransfer(
  ctx: StepContext,
  to: NodeId,
  request: number,
  transfer: Request & { kind: 'transfer' },
): void {
  const { state } = ctx;
  const refusal = refusalOf(transfer);
  if (refusal !== null) {
    reply(ctx, to, request, { kind: 'error', error: refusal });
    return;
  }
  if (crashesAt(ctx, transfer.crash, 'before-prepare')) return;
  const transaction: TransactionId = `${state.self}-${state.incarnation}-${++state.transactions}`;
  const moves = [
    { key: transfer.from, by: -transfer.amount },
    { key: transfer.to, by: transfer.amount },
  ];
  const participants = participantsOf(moves, state.nodes, state.self);
  state.open[transaction] = { to, request, participants, votes: {}, crash: transfer.crash };
  setTimer(ctx, `vote-${transaction}`, state.knobs.voteTimeout);
  for (const participant of participants) {
    const own = moves.filter(({ key }) => ownerOf(key, state.nodes) === participant);
    sendMessage(ctx, participant, { kind: 'prepare', transaction, participants, moves: own });
  }
}

export function onVoteYes(ctx: StepContext, participant: NodeId, transaction: TransactionId): void {
  const open = lookUp(ctx.state.open, transaction);
  if (open === undefined) return;
  open.votes[participant] = true;
  if (crashesAt(ctx, open.crash, 'after-one-vote')) return;
  if (!open.participants.every((each) => lookUp(open.votes, each))) return;
  if (!crashesAt(ctx, open.crash, 'before-deciding')) conclude(ctx, transaction, open, null);
}

/** One no is enough. `voter`: null where silence counts as a no. */
export function onVoteNo(
  ctx: StepContext,
  transaction: TransactionId,
  reason: string,
  voter: NodeId | null = null,
): void {
  const open = lookUp(ctx.state.open, transaction);
  if (open !== undefined) conclude(ctx, transaction, open, { reason, voter });
}

/** No vote is a no. */
export function onVoteTimeout(ctx: StepContext, transaction: TransactionId): void {
  onVoteNo(ctx, transaction, ERRORS.voteTimeout);
}

/** The process of a participant died. A promise that has arrived is on its disk; none other will come. */
export function onParticipantLost(ctx: StepContext, participant: NodeId): void {
  const { open } = ctx.state;
  for (const transaction of keysOf(open)) {
    const { participants = [], votes = {} } = lookUp(open, transaction) ?? {};
    if (!participants.includes(participant) || lookUp(votes, participant)) continue;
    onVoteNo(ctx, transaction, ERRORS.rolledBack);
  }
}

/** Sends the decision to the participants that have not confirmed it, until all have. */
export function sendDecision(ctx: StepContext, transaction: TransactionId): void {
  const { durable, knobs } = ctx.state;
  const unconfirmed = lookUp(durable.decided, transaction);
  if (unconfirmed === undefined) return;
  setTimer(ctx, `tell-${transaction}`, knobs.retryAfter);
  for (const participant of unconfirmed) sendMessage(ctx, participant, { kind: 'commit', transaction });
}

/** When all have confirmed, nobody is in doubt any more, and the coordinator may forget the transaction. */
export function onAck(ctx: StepContext, participant: NodeId, transaction: TransactionId): void {
  const { decided } = ctx.state.durable;
  const before = lookUp(decided, transaction);
  if (before?.includes(participant) !== true) return;
  const unconfirmed = before.filter((each) => each !== participant);
  if (unconfirmed.length > 0) decided[transaction] = unconfirmed;
  else {
    delete decided[transaction];
    cancelTimer(ctx, `tell-${transaction}`);
  }
  save(ctx);
}

/** The coordinator's knowledge. A transaction that is not in its log was never committed, or is over. */
export function knowledgeOf({ open, durable }: TwoPhaseState, transaction: TransactionId): Knowledge {
  if (lookUp(durable.decided, transaction) !== undefined) return 'committed';
  return lookUp(open, transaction) === undefined ? 'aborted' : 'unknown';
}

/** By the rule a transaction commits unless something speaks against it. */
function conclude(
  ctx: StepContext,
  transaction: TransactionId,
  open: OpenTransaction,
  against: { readonly reason: string; readonly voter: NodeId | null } | null,
): void {
  const option = choose(ctx, against === null ? 'commit' : 'abort', () => {
    const yes = open.participants.filter((each) => lookUp(open.votes, each));
    const no = open.participants.filter((each) => each === against?.voter && !yes.includes(each));
    const silent = open.participants.filter((each) => !yes.includes(each) && !no.includes(each));
    const facts = { transaction, yes, no, silent };
    return { kind: 'outcome', about: transaction, options: ['commit', 'abort'], facts };
  });
  if (option === 'commit') commit(ctx, transaction, open);
  else abort(ctx, transaction, open, against?.reason ?? ERRORS.rolledBack);
}

/** The commit point: with this record on disk the transaction is committed, whoever crashes now. */
function commit(ctx: StepContext, transaction: TransactionId, open: OpenTransaction): void {
  const { state } = ctx;
  const { participants, crash } = open;
  close(ctx, transaction);
  state.durable.decided[transaction] = participants;
  save(ctx);
  mark(ctx, 'commit', `${state.self} decides to commit ${transaction}`);
  if (crashesAt(ctx, crash, 'after-deciding')) return;
  if (crash === 'after-telling-one') {
    sendMessage(ctx, participants[0] ?? state.self, { kind: 'commit', transaction });
    crashesAt(ctx, crash, 'after-telling-one');
    return;
  }
  reply(ctx, open.to, open.request, { kind: 'done', value: null, applied: true });
  sendDecision(ctx, transaction);
}

/** Nothing is written: whoever asks later finds no record, and takes that for an abort. */
function abort(ctx: StepContext, transaction: TransactionId, open: OpenTransaction, reason: string): void {
  close(ctx, transaction);
  mark(ctx, 'abort', `${ctx.state.self} aborts ${transaction}: ${reason}`);
  for (const participant of open.participants) sendMessage(ctx, participant, { kind: 'abort', transaction });
  reply(ctx, open.to, open.request, { kind: 'error', error: reason });
}

function close(ctx: StepContext, transaction: TransactionId): void {
  delete ctx.state.open[transaction];
  cancelTimer(ctx, `vote-${transaction}`);
}

function refusalOf({ from, to, amount }: Request & { kind: 'transfer' }): string | null {
  if (from === to) return ERRORS.sameAccount;
  return amount > 0 ? null : notAnAmount(amount);
}

/** Crashes if this is where the coordinator was to crash. */
function crashesAt(ctx: StepContext, wanted: CrashPoint | null, here: CrashPoint): boolean {
  if (wanted !== here) return false;
  ctx.outputs.push({
    kind: 'halt',
    reason: `${ctx.state.self} was to crash here: ${here.replaceAll('-', ' ')}`,
  });
  ctx.isOver = true;
  return true;
}
