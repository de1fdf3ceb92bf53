import { voldemort } from '#shared/systems/voldemort/replica.ts';
import type { VoldemortShape } from '#shared/systems/voldemort/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: a server acknowledges puts of new keys without storing them. */
export const confirmsUnseen: Protocol<VoldemortShape> = {
  ...voldemort,
  step(state, input, env) {
    if (input.kind !== 'request' || input.request.kind !== 'put') return voldemort.step(state, input, env);
    if (state.durable.data[input.request.key] !== undefined) return voldemort.step(state, input, env);
    return {
      saves: false,
      outputs: [{ kind: 'reply', to: input.from, id: input.id, reply: { kind: 'done' } }],
    };
  },
};
