import { twoPhaseCommit } from '#shared/systems/textbook/two-phase-commit/replica.ts';
import type { TwoPhaseShape } from '#shared/systems/textbook/two-phase-commit/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: the coordinator announces a commit without logging it, and presumes an abort after a crash. */
export const tellsBeforeLogging: Protocol<TwoPhaseShape> = {
  ...twoPhaseCommit,
  durable: (state) => ({ ...state.durable, decided: {} }),
};
