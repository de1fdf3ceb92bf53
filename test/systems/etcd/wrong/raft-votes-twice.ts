import { raft } from '#shared/systems/etcd/replica.ts';
import type { Raft } from '#shared/systems/etcd/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: a node grants its vote even if it has already voted in this term. */
export const votesTwice: Protocol<Raft> = {
  ...raft,
  step(state, input, env) {
    if (input.kind === 'message' && input.message.kind === 'vote') state.vote = null;
    return { ...raft.step(state, input, env), saves: true };
  },
};

/** Deliberate bug: the vote is not persisted, so a restarted node votes again. */
export const forgetsItsVote: Protocol<Raft> = {
  ...raft,
  durable: (state) => ({ ...raft.durable(state), vote: null }),
};
