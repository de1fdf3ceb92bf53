import * as v from 'valibot';

/** After the comparison, the class chooses a system for each of these uses, in this order. */
export const USES = ['seats', 'drawing'] as const;
export type Use = (typeof USES)[number];

/** What the canvas asks the class's opinion about. Nobody is right or wrong, so these votes earn no marks. */
export const VOTE_SUBJECTS = [...USES, 'merge-rule'] as const;
export type VoteSubject = (typeof VOTE_SUBJECTS)[number];

/** A vote about the current picture. It is an ordinary poll, which the canvas's screens word and draw themselves. */
export type CanvasVote = {
  readonly about: VoteSubject;
  /** The question's number, for the `answer` request. */
  readonly number: number;
  readonly isOpen: boolean;
  /** Null for students, and once the vote has closed. */
  readonly answered: { readonly count: number; readonly of: number } | null;
  /** The votes for each choice. Null while the vote is open. */
  readonly counts: readonly number[] | null;
  /** A student's own choice. */
  readonly mine: number | null;
};

export type UseVote = CanvasVote & { readonly about: Use };

/** How many chose each of the three systems for one use. */
export const SystemChoice = v.object({ use: v.picklist(USES), counts: v.array(v.number()) });
export type SystemChoice = v.InferOutput<typeof SystemChoice>;

/** The closing votes among a picture's votes: the one that is open, and the results of those in which anybody voted. */
export function closingVotesOf(votes: readonly CanvasVote[]): {
  readonly openVote: UseVote | null;
  readonly choices: SystemChoice[];
} {
  const closing = votes.filter((vote): vote is UseVote => USES.some((use) => use === vote.about));
  return {
    openVote: closing.find(({ isOpen }) => isOpen) ?? null,
    choices: closing.flatMap(({ about, counts }) =>
      counts?.some((count) => count > 0) === true ? [{ use: about, counts: [...counts] }] : [],
    ),
  };
}
