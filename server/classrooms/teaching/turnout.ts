import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import type { Roster } from '../state/roster.ts';

/** The votes of a question that count, and how many have answered in this round, of those who could. */
export function turnout(
  asked: AskedQuestion,
  roster: Roster,
): { votes: AskedQuestion['votes']; count: number; of: number } {
  const votes = roster.countedVotes(asked);
  const voters = Object.keys(votes.at(-1) ?? {});
  const absentVoters = voters.filter(
    (voter) =>
      !roster.isPresent(voter) && !roster.recordsOf(voter).some((record) => roster.isPresent(record)),
  );
  return { votes, count: voters.length, of: roster.size + absentVoters.length };
}
