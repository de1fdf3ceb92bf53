import { voldemort } from '#shared/systems/voldemort/replica.ts';
import type { VoldemortShape } from '#shared/systems/voldemort/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: a server reports its partitions as fetched, but discards their data. */
export const fetchesNothing: Protocol<VoldemortShape> = {
  ...voldemort,
  step(state, input, env) {
    if (input.kind !== 'message' || input.message.kind !== 'fetched')
      return voldemort.step(state, input, env);
    return voldemort.step(state, { ...input, message: { ...input.message, entries: [] } }, env);
  },
};
