import { redis } from '#shared/systems/redis-cluster/replica.ts';
import type { RedisShape } from '#shared/systems/redis-cluster/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: the last vote's epoch is not persisted, so a restarted master may vote twice in it. */
export const forgetsVotes: Protocol<RedisShape> = {
  ...redis,
  durable: (state) => ({ ...redis.durable(state), lastVoteEpoch: 0 }),
};
