import { riakReplica } from '#shared/systems/riak/replica.ts';
import type { RiakShape } from '#shared/systems/riak/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: a partition's data is dropped instead of being handed off to its new owner. */
export const handsOffNothing: Protocol<RiakShape> = {
  ...riakReplica,
  step(state, input, env) {
    if (input.kind === 'timer' && input.timer === 'handoff') {
      const { ring, vnodes } = state.durable;
      for (const { partition, from } of ring?.pending ?? []) {
        if (from === state.self) delete vnodes[String(partition)];
      }
    }
    return { ...riakReplica.step(state, input, env), saves: true };
  },
};
