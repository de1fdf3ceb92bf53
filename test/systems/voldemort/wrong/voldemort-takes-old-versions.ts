import { voldemort } from '#shared/systems/voldemort/replica.ts';
import type { VoldemortShape } from '#shared/systems/voldemort/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: a server overwrites a key with any version that it receives, even an obsolete one. */
export const takesOldVersions: Protocol<VoldemortShape> = {
  ...voldemort,
  step(state, input, env) {
    if (input.kind === 'request' && input.request.kind === 'put')
      delete state.durable.data[input.request.key];
    return { ...voldemort.step(state, input, env), saves: true };
  },
};
