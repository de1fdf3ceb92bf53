import { raft } from '#shared/systems/etcd/replica.ts';
import type { Raft } from '#shared/systems/etcd/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: the quorum is a majority of the reachable nodes, so both sides of a partition make progress. */
export const majorityOfOwnSide: Protocol<Raft> = {
  ...raft,
  step(state, input, env) {
    const timeoutMs = 2 * state.electionTicks * state.heartbeatMs;
    const heard = state.others.filter((node) => env.now - (state.peers[node]?.heardAt ?? 0) < timeoutMs);
    state.quorum = Math.floor((heard.length + 1) / 2) + 1;
    return raft.step(state, input, env);
  },
};
