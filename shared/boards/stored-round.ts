import * as v from 'valibot';
import { keysOf } from '../base/table.ts';
import type { Phase } from '../round/phases.ts';
import { ROUND_BOARDS, type Boards, type RoundBoardId } from './boards.ts';

/** Where a class is on a board, as it is stored with the act. The requests themselves are in the recordings. */
export type Round<B extends RoundBoardId = RoundBoardId> = {
  readonly board: B;
  /** From 1 in each act. */
  readonly number: number;
  readonly phase: Phase;
  /** Bots act at the nodes that have no student. */
  readonly hasBots: boolean;
  /** A node was down during the warm-up, which can therefore be revealed without a cut. */
  readonly hadCrash?: boolean | undefined;
  readonly state: Boards[B]['state'];
};

export const StoredRound: v.GenericSchema<unknown, Round> = v.union(
  (keysOf(ROUND_BOARDS) as RoundBoardId[]).map((board) =>
    v.strictObject({
      board: v.literal(board),
      number: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
      phase: v.picklist(ROUND_BOARDS[board].phases),
      hasBots: v.boolean(),
      hadCrash: v.optional(v.boolean()),
      state: ROUND_BOARDS[board].State,
    }),
  ),
);
