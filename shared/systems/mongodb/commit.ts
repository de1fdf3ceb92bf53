// MongoDB's majority commit point (`state.commit`): the index of the last oplog entry that a majority is known to
// have, and that therefore cannot be rolled back. The primary computes it, and the other members learn it.

import { apply, compareOpTimes, hasEntry, knownOpTime } from './oplog.ts';
import { markDirty } from '../common/step-context.ts';
import { logEvent, type StepContext } from './step-context.ts';
import type { OplogEntry, OpTime } from './entries.ts';

/**
 * Advances the primary's majority commit point. As in Raft, only entries of the current term are committed by
 * counting replicas; older ones commit with them.
 */
export function advanceCommitPoint(ctx: StepContext): void {
  const { state } = ctx;
  if (!state.writable) return;
  const opTimes = state.set.voters
    .filter((voter) => !state.set.arbiters.includes(voter))
    .map((voter) => knownOpTime(state, voter))
    .sort((a, b) => compareOpTimes(b, a));
  // The positions are sorted newest first, so this is the newest one that `writeMajority` of them have reached.
  const reached = opTimes[state.set.writeMajority - 1];
  if (reached === undefined || reached.term !== state.term || reached.index <= state.commit) return;
  const from = state.commit + 1;
  commitTo(ctx, reached.index);
  const what = from === reached.index ? `entry ${from} is` : `entries ${from} to ${reached.index} are`;
  logEvent(ctx, 'commit', `${what} on a majority: committed`);
}

/** A member that is not primary adopts another member's commit point, but only if its own oplog contains that entry. */
export function learnCommit(ctx: StepContext, commit: OpTime): void {
  const { state } = ctx;
  if (state.role !== 'primary' && hasEntry(state, commit)) commitTo(ctx, commit.index);
}

/** Moves the commit point, and updates the snapshot that `majority` reads see. */
function commitTo(ctx: StepContext, index: number): void {
  const { state } = ctx;
  if (index <= state.commit) return;
  while (state.commit < index) apply(state.committed, state.log[state.commit++] as OplogEntry);
  markDirty(ctx);
  ctx.grown = true;
}
