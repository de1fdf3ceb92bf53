import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import type { Roster } from '../state/roster.ts';

/** The votes of a question that count, and how many have answered in this round, of how many. */
export function turnout(
  asked: AskedQuestion,
  roster: Roster,
): { votes: AskedQuestion['votes']; count: number; of: number } {
  const votes = roster.countedVotes(asked);
  const count = Object.keys(votes.at(-1) ?? {}).length;
  return { votes, count, of: Math.max(count, roster.size) };
}
