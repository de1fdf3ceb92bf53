import { apply, compare, holds, knownPlace } from './oplog.ts';
import { save } from '../common/step-context.ts';
import { mark, type StepContext } from './step-context.ts';
import type { OplogEntry, OpTime } from './entries.ts';

/**
 * A primary counts how far a majority of the voters is. As with Raft, only entries of its own term may be
 * counted; older ones are committed with them.
 */
export function recount(ctx: StepContext): void {
  const { state } = ctx;
  if (!state.writable) return;
  const places = state.set.voters
    .filter((voter) => !state.set.arbiters.includes(voter))
    .map((voter) => knownPlace(state, voter))
    .sort((a, b) => compare(b, a));
  const reached = places[state.set.writeMajority - 1];
  if (reached === undefined || reached.term !== state.term || reached.index <= state.commit) return;
  const from = state.commit + 1;
  commitTo(ctx, reached.index);
  const what = from === reached.index ? `entry ${from} is` : `entries ${from} to ${reached.index} are`;
  mark(ctx, 'commit', `${what} on a majority: committed`);
}

/** A secondary hears of the commit point. It counts only if it is on the same branch of history. */
export function learnCommit(ctx: StepContext, commit: OpTime): void {
  const { state } = ctx;
  if (state.role !== 'primary' && holds(state, commit)) commitTo(ctx, commit.index);
}

/** Moves the commit point, and with it what `majority` reads see. */
function commitTo(ctx: StepContext, index: number): void {
  const { state } = ctx;
  if (index <= state.commit) return;
  while (state.commit < index) apply(state.committed, state.log[state.commit++] as OplogEntry);
  save(ctx);
  ctx.grown = true;
}
