import type { CanvasVote } from '#shared/boards/canvas/votes.ts';

/** Null until the class has been asked for a rule. */
export function ruleVoteOf(votes: readonly CanvasVote[]): CanvasVote | null {
  return votes.findLast(({ about }) => about === 'merge-rule') ?? null;
}
