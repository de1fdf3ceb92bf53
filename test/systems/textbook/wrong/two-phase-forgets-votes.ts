import { twoPhaseCommit } from '#shared/systems/textbook/two-phase-commit/replica.ts';
import type { TwoPhaseShape } from '#shared/systems/textbook/two-phase-commit/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: a participant votes yes without logging it, and forgets the vote in a crash. */
export const forgetsVotes: Protocol<TwoPhaseShape> = {
  ...twoPhaseCommit,
  durable: (state) => ({ ...state.durable, prepared: {} }),
};
