import type { Table } from '#shared/base/table.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { numberOf } from '../records.ts';
import { keptRecordOf, type Marking } from './marking.ts';

/**
 * Gives the records that the teacher has combined one entry in each round of a vote, under one of their IDs. As in the
 * table, the answer of the record that joined last counts.
 */
export function combinedVotes(
  marking: Marking | null,
  votes: AskedQuestion['votes'],
): AskedQuestion['votes'] {
  if (marking === null || Object.keys(marking.rows).length === 0) return votes;
  const voters = [...new Set(votes.flatMap(Object.keys))].sort((a, b) => numberOf(a) - numberOf(b));
  const lastVoters = new Map(voters.map((voter) => [keptRecordOf(marking, voter), voter]));
  return votes.map((round) => {
    const combined: Table<number> = {};
    for (const voter of voters) {
      const vote = round[voter];
      if (vote !== undefined) combined[lastVoters.get(keptRecordOf(marking, voter)) ?? voter] = vote;
    }
    return combined;
  });
}
