import { panic } from './panic.ts';
import { markDirty } from '../common/step-context.ts';
import { logEvent, type StepContext } from './step-context.ts';
import { describeProposal } from './descriptions.ts';
import type { RaftState } from './types.ts';
import type { Entry } from './messages.ts';

// A member's Raft log: comparing logs, appending a leader's entries and committing. Indexes start at 1.

export function lastIndex(state: RaftState): number {
  return state.log.length;
}

/** The term of the entry at `index`: 0 for index 0, and -1 beyond the end of the log. */
export function termAt(state: RaftState, index: number): number {
  if (index === 0) return 0;
  return state.log[index - 1]?.term ?? -1;
}

/** True if a log ending at this index and term is at least as up to date as ours (Ongaro 2014 §3.6.1). */
export function isUpToDate(state: RaftState, index: number, term: number): boolean {
  const ownTerm = termAt(state, lastIndex(state));
  return term > ownTerm || (term === ownTerm && index >= lastIndex(state));
}

/** The highest index up to `index` whose term is at most `term`: the last point where another log can match ours. */
export function lastPossibleMatch(state: RaftState, index: number, term: number): number {
  let candidate = Math.min(index, lastIndex(state));
  while (candidate > 0 && termAt(state, candidate) > term) candidate--;
  return candidate;
}

/**
 * Appends the leader's entries after a successful consistency check. Our log is truncated at the first conflicting
 * entry, which must be uncommitted (Ongaro 2014 §3.5), or the member panics. Matching entries are kept, so that a
 * delayed append does not truncate what a newer one added.
 */
export function appendEntries(ctx: StepContext, entries: readonly Entry[]): void {
  const { state } = ctx;
  const firstNew = entries.findIndex((entry) => termAt(state, entry.index) !== entry.term);
  if (firstNew < 0) return;
  const from = entries[firstNew]?.index ?? 0;
  if (from <= state.commit) panic(`entry ${from} conflict with committed entry [committed(${state.commit})]`);
  const dropped = state.log.splice(from - 1);
  if (dropped.length > 0) logEvent(ctx, 'truncate', describeTruncation(state, dropped));
  for (let i = firstNew; i < entries.length; i++) state.log.push(entries[i] as Entry);
  markDirty(ctx);
}

/** Raises the commit index. An index beyond the log means that entries were lost, on which etcd panics. */
export function commitTo(ctx: StepContext, index: number): void {
  const { state } = ctx;
  if (index <= state.commit) return;
  if (index > lastIndex(state)) {
    const range = `tocommit(${index}) is out of range [lastIndex(${lastIndex(state)})]`;
    panic(`${range}. Was the raft log corrupted, truncated, or lost?`);
  }
  state.commit = index;
  markDirty(ctx);
}

function describeTruncation(state: RaftState, dropped: readonly Entry[]): string {
  const first = dropped[0]?.index ?? 0;
  const range = dropped.length === 1 ? `entry ${first}` : `entries ${first} to ${first + dropped.length - 1}`;
  const changes = dropped.flatMap((entry) =>
    entry.proposal === null ? [] : [describeProposal(entry.proposal)],
  );
  const what =
    changes.length === 0 ? '' : `: ${changes.slice(0, 5).join(', ')}${changes.length > 5 ? ' …' : ''}`;
  return `${state.self} drops ${range}, never committed${what}`;
}
