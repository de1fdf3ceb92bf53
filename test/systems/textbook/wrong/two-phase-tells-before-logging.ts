import { twoPhaseCommit } from '../../../../shared/systems/textbook/two-phase-commit/replica.ts';
import type { TwoPhaseShape } from '../../../../shared/systems/textbook/two-phase-commit/types.ts';
import type { Protocol } from '../../../../shared/sim/protocol.ts';

/** Wrong: the coordinator tells its decision before it is on disk, and after a crash presumes that there was none. */
export const tellsBeforeLogging: Protocol<TwoPhaseShape> = {
  ...twoPhaseCommit,
  durable: (state) => ({ ...state.durable, decided: {} }),
};
