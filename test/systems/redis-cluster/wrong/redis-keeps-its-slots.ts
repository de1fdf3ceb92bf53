import { redis } from '#shared/systems/redis-cluster/replica.ts';
import type { RedisShape } from '#shared/systems/redis-cluster/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: a master ignores claims to its slots, even with a higher epoch. */
export const keepsItsSlots: Protocol<RedisShape> = {
  ...redis,
  step(state, input, env) {
    const isMaster = state.durable.owners.includes(state.self);
    const isClaim =
      input.kind === 'message' && input.message.kind === 'bus' && input.message.head.master === null;
    if (!isMaster || !isClaim || input.message.kind !== 'bus') return redis.step(state, input, env);
    const { head } = input.message;
    const ranges = head.claim.ranges.filter((range) => state.durable.owners[range] !== state.self);
    const message = { ...input.message, head: { ...head, claim: { ...head.claim, ranges } } };
    return redis.step(state, { ...input, message }, env);
  },
};
