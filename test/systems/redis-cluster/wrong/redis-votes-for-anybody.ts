import { redis } from '#shared/systems/redis-cluster/replica.ts';
import type { RedisShape } from '#shared/systems/redis-cluster/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: a master grants every vote request. */
export const votesForAnybody: Protocol<RedisShape> = {
  ...redis,
  step(state, input, env) {
    const effects = redis.step(state, input, env);
    if (input.kind !== 'message' || input.message.kind !== 'bus') return effects;
    const { head, body } = input.message;
    if (body.kind !== 'vote-request' || !state.durable.owners.includes(state.self)) return effects;
    const vote = {
      currentEpoch: head.currentEpoch,
      claim: { configEpoch: 0, ranges: [] },
      master: null,
      offset: 0,
    };
    const message = { kind: 'bus', head: vote, body: { kind: 'vote' } } as const;
    return { ...effects, outputs: [...effects.outputs, { kind: 'send', to: input.from, message }] };
  },
};
