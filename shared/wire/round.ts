import * as v from 'valibot';
import type { Boards, RoundBoardId } from '#shared/boards/boards.ts';
import { PHASE_MOVES } from '#shared/round/phases.ts';
import { Count, uncheckedSchema, type ServerEvent } from './event.ts';
import type { RoundInfo } from './own-round.ts';

/** Leads a round on any board but the canvas. `act` and `round` are those that the teacher saw. */
export const RoundCue = v.strictObject({
  kind: v.literal('round'),
  act: Count,
  round: Count,
  /** An object is one of the board's own moves. */
  move: v.union([v.picklist([...PHASE_MOVES, 'add-bots', 'remove-bots']), uncheckedSchema<object>()]),
});
export type RoundCue = v.InferOutput<typeof RoundCue>;

export type RoundView<B extends RoundBoardId = RoundBoardId> = RoundInfo<B> & {
  readonly hasBots: boolean;
  /** A node was down during the warm-up, which can therefore be revealed without a cut. */
  readonly hadCrash?: true;
  /** In free play, the same for a slow or lossy link. */
  readonly hadSlowLink?: true;
  readonly content: Boards[B]['view'];
};

/**
 * In an act without a lesson or the canvas: the round's board, number and phase, and the board's `content`, whose types
 * are in `shared/boards`.
 */
export const ROUND_EVENT = {
  roles: ['instructor', 'screen'],
  schema: v.strictObject({ act: Count, round: uncheckedSchema<RoundView>() }),
} as const satisfies ServerEvent;
