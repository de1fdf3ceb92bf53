import { redis } from '#shared/systems/redis-cluster/replica.ts';
import type { RedisShape } from '#shared/systems/redis-cluster/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: MIGRATE deletes the keys as soon as it has sent them, before the target has confirmed them. */
export const deletesBeforeTheAnswer: Protocol<RedisShape> = {
  ...redis,
  step(state, input, env) {
    const effects = redis.step(state, input, env);
    if (input.kind !== 'request' || input.request.kind !== 'migrate') return effects;
    for (const key of state.migration?.keys ?? []) delete state.data[key];
    return { ...effects, saves: true };
  },
};
