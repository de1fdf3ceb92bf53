import { raft } from '#shared/systems/etcd/replica.ts';
import type { Raft } from '#shared/systems/etcd/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/**
 * Deliberate bug: a leader commits and replies as soon as it has written the entry itself. Elections are correct.
 */
export const acknowledgesAlone: Protocol<Raft> = {
  ...raft,
  step(state, input, env) {
    const majority = Math.floor(state.nodes.length / 2) + 1;
    state.quorum = state.role === 'leader' && input.kind !== 'timer' ? 1 : majority;
    return raft.step(state, input, env);
  },
};
