import { raft } from '#shared/systems/etcd/replica.ts';
import type { Raft, RaftState } from '#shared/systems/etcd/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: commits any entry that is on a majority, even from an earlier term (Ongaro 2014, Figure 3.7). */
export const countsOldTerms: Protocol<Raft> = {
  ...raft,
  step(state, input, env) {
    const effects = raft.step(state, input, env);
    const counted = state.role === 'leader' ? majorityMatch(state) : 0;
    if (counted <= state.commit) return effects;
    state.commit = counted;
    return { ...effects, saves: true };
  },
};

function majorityMatch(state: RaftState): number {
  const matches = [state.log.length, ...state.others.map((node) => state.peers[node]?.match ?? 0)];
  return matches.sort((a, b) => b - a)[state.quorum - 1] ?? 0;
}
