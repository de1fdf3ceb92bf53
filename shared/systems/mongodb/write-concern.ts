// MongoDB's write concern. The primary has already applied a write, and holds back its reply (`answer`) until `w`
// members have oplog entry `at`. Linearizable reads wait here too. The wait ends in success, a timeout or a
// step-down.

import { countWithData } from './config.ts';
import { knownOpTime } from './oplog.ts';
import { TIME_LIMIT, type ServerError } from './requests.ts';
import { cancelTimer, reply, setTimer } from '../common/step-context.ts';
import type { StepContext } from './step-context.ts';
import type { MemberState, Waiter } from './types.ts';
import { IN_FIND_AND_MODIFY } from './update.ts';
import type { OpTime } from './entries.ts';

const TIMED_OUT: ServerError = { code: 64, message: 'waiting for replication timed out', retryable: false };
const UNSATISFIABLE: ServerError = { code: 100, message: 'Not enough data-bearing nodes', retryable: false };
const STEPPED_DOWN: ServerError = {
  code: 189,
  message: 'Primary stepped down while waiting for replication',
  retryable: true,
};

/** Replies now if the write concern is satisfied or impossible. Otherwise it waits up to `limit` ms (0: no limit). */
export function awaitWriteConcern(ctx: StepContext, waiter: Omit<Waiter, 'number'>, limit: number): void {
  const { state } = ctx;
  if (typeof waiter.w === 'number' && waiter.w > countWithData(state.set)) {
    reply(ctx, waiter.to, waiter.id, withError(waiter.answer, UNSATISFIABLE));
  } else if (isSatisfied(state, waiter)) {
    reply(ctx, waiter.to, waiter.id, waiter.answer);
  } else {
    const number = ++state.waits;
    state.waiters.push({ ...waiter, number });
    if (limit > 0) setTimer(ctx, `wait-${number}`, limit);
  }
}

/** True if this request is already waiting, so that a duplicate or retransmission can be ignored. */
export function isWaiting({ waiters }: MemberState, to: string, id: number): boolean {
  return waiters.some((waiter) => waiter.to === to && waiter.id === id);
}

/** Replies to the requests whose write concern is now satisfied. */
export function checkWaiters(ctx: StepContext): void {
  const { state } = ctx;
  if (state.waiters.length === 0) return;
  const reached = state.waiters.filter((waiter) => isSatisfied(state, waiter));
  if (reached.length === 0) return;
  state.waiters = state.waiters.filter((waiter) => !reached.includes(waiter));
  for (const waiter of reached) {
    cancelTimer(ctx, `wait-${waiter.number}`);
    reply(ctx, waiter.to, waiter.id, waiter.answer);
  }
}

/** Fails a request whose wtimeout or maxTimeMS has expired. The write is not undone, and may still commit. */
export function onWaitTimer(ctx: StepContext, number: number): void {
  const { state } = ctx;
  const waiter = state.waiters.find((candidate) => candidate.number === number);
  if (waiter === undefined) return;
  state.waiters = state.waiters.filter((candidate) => candidate !== waiter);
  // A `found` answer belongs to a linearizable read, whose limit is maxTimeMS.
  const error = waiter.answer.kind === 'found' ? TIME_LIMIT : TIMED_OUT;
  reply(ctx, waiter.to, waiter.id, withError(waiter.answer, error));
}

/** Fails all waiting requests on step-down. Their writes may still commit, or be rolled back. */
export function failWaiters(ctx: StepContext): void {
  const { state } = ctx;
  const { waiters } = state;
  state.waiters = [];
  for (const waiter of waiters) {
    cancelTimer(ctx, `wait-${waiter.number}`);
    reply(ctx, waiter.to, waiter.id, withError(waiter.answer, STEPPED_DOWN));
  }
}

function isSatisfied(state: MemberState, { w, at }: Pick<Waiter, 'w' | 'at'>): boolean {
  switch (w ?? state.set.defaultW) {
    case 1:
      return true;
    case 'majority':
      return state.commit >= at.index;
    default:
      return countReached(state, at) >= Number(w);
  }
}

function countReached(state: MemberState, at: OpTime): number {
  const { members, arbiters } = state.set;
  return members.filter((member) => {
    const opTime = knownOpTime(state, member);
    // An oplog that ends in neither the entry's term nor this primary's may have diverged before the entry.
    const isSameBranch = opTime.term === at.term || opTime.term === state.term;
    return isSameBranch && !arbiters.includes(member) && opTime.index >= at.index;
  }).length;
}

/** Combines the held-back reply with a write concern error. A successful write keeps its result. */
function withError(answer: Waiter['answer'], error: ServerError): Waiter['answer'] {
  // A failed findAndModify reports its own error, but is retried if the write concern error allows it.
  if (answer.kind === 'error' && answer.error.message.startsWith(IN_FIND_AND_MODIFY)) {
    return { kind: 'error', error: { ...answer.error, retryable: error.retryable } };
  }
  return answer.kind === 'written' ? { ...answer, concern: error } : { kind: 'error', error };
}
