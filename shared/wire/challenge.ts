import * as v from 'valibot';
import { RoundSetup, type Plot } from '#shared/challenges/class/round.ts';
import { Count, uncheckedSchema, type ServerEvent } from './event.ts';

export const CHALLENGE_CUES = [
  /** Sets a programming challenge, and dismisses any poll. A change empties the plot, and null ends the challenge. */
  v.strictObject({ kind: v.literal('challenge'), setup: v.nullable(RoundSetup) }),
  /** Plays the run behind a point of the plot: one `step`, counted from 0, or all. A null `run` returns to the plot. */
  v.strictObject({
    kind: v.literal('challenge-run'),
    run: v.nullable(v.pipe(v.string(), v.maxLength(64))),
    step: v.nullable(Count),
  }),
] as const;
export type ChallengeCue = v.InferOutput<(typeof CHALLENGE_CUES)[number]>;

/**
 * The class's programming challenge, with a nameless point for each program; null when it has ended or a poll covers
 * it. Sent only to a class that has had one. The types are in `shared/challenges/class/round.ts`.
 */
export const CHALLENGE_PLOT_EVENT = {
  roles: ['instructor', 'screen'],
  schema: v.strictObject({ plot: v.nullable(uncheckedSchema<Plot>()) }),
} as const satisfies ServerEvent;
