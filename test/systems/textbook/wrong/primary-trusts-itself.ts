import { primary } from '../../../../shared/systems/textbook/primary-replica/replica.ts';
import type { PrimaryShape } from '../../../../shared/systems/textbook/primary-replica/types.ts';
import type { Protocol } from '../../../../shared/sim/protocol.ts';

/** Wrong: the primary counts itself among the replicas, so it acknowledges what none has promised. */
export const trustsItself: Protocol<PrimaryShape> = {
  ...primary,
  init: (config, durable) => primary.init({ ...config, knobs: { ...config.knobs, acks: 0 } }, durable),
};
