import { twoPhaseCommit } from '../../../../shared/systems/textbook/two-phase-commit/replica.ts';
import type { TwoPhaseShape } from '../../../../shared/systems/textbook/two-phase-commit/types.ts';
import type { Protocol } from '../../../../shared/sim/protocol.ts';

/** Wrong: a participant says yes without writing it down, and knows nothing of it after a crash. */
export const forgetsVotes: Protocol<TwoPhaseShape> = {
  ...twoPhaseCommit,
  durable: (state) => ({ ...state.durable, prepared: {} }),
};
