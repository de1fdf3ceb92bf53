import * as v from 'valibot';

/** `single` has one node, and so no partition. */
export const CLASS_CHALLENGES = ['available', 'counter', 'set', 'majority', 'both'] as const;
export const CLASS_NODES = ['n1', 'n2', 'n3', 'n4', 'n5'] as const;

/** What the teacher chooses. */
export const RoundSetup = v.strictObject({
  challenge: v.picklist(CLASS_CHALLENGES),
  /** The smaller side of the partition; empty for none. */
  cutOff: v.pipe(v.array(v.picklist(CLASS_NODES)), v.maxLength(CLASS_NODES.length >> 1)),
});
export type RoundSetup = v.InferOutput<typeof RoundSetup>;

/** One run for all programs of a class. The seed chooses the values to write, and identifies the round. */
export const ChallengeRound = v.strictObject({
  ...RoundSetup.entries,
  seed: v.pipe(v.number(), v.safeInteger()),
});
export type ChallengeRound = v.InferOutput<typeof ChallengeRound>;

/** A program's place on the plot. */
export type Score = { readonly answered: number; readonly staleReads: number };

/** `run` is a hash of the transcript, and says nothing about its author. */
export type Point = Score & { readonly run: string };

export type Plot = {
  readonly round: ChallengeRound;
  readonly points: readonly Point[];
  /** The run that the teacher has chosen. A null `step` plays all steps. `ref` changes with every press. */
  readonly playback: { readonly point: Point; readonly step: number | null; readonly ref: string } | null;
};

/** A student's view of the round. `score` is null while the server has no run of theirs. */
export type OwnResult = { readonly round: ChallengeRound; readonly score: Score | null };
