import { primary } from '#shared/systems/textbook/primary-replica/replica.ts';
import type { PrimaryShape } from '#shared/systems/textbook/primary-replica/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: the primary counts itself as a replica, so it acknowledges writes that no replica has prepared. */
export const trustsItself: Protocol<PrimaryShape> = {
  ...primary,
  init: (config, durable) => primary.init({ ...config, knobs: { ...config.knobs, acks: 0 } }, durable),
};
