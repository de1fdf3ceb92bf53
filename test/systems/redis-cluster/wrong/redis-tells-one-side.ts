import { redis } from '#shared/systems/redis-cluster/replica.ts';
import type { RedisShape, RedisState } from '#shared/systems/redis-cluster/types.ts';
import type { Input, Protocol } from '#shared/sim/protocol.ts';

/** Deliberate bug: only a slot's new owner applies SETSLOT NODE, and it takes no new epoch. */
export const tellsOneSide: Protocol<RedisShape> = {
  ...redis,
  step(state, input, env) {
    const assigned = assignedBy(input);
    if (assigned === null) return redis.step(state, input, env);
    if (assigned !== state.self && input.kind === 'request') {
      return {
        saves: false,
        outputs: [{ kind: 'reply', to: input.from, id: input.id, reply: { kind: 'ok' } }],
      };
    }
    const before = epochsOf(state);
    const { outputs } = redis.step(state, input, env);
    Object.assign(state.durable, { currentEpoch: before.currentEpoch });
    const self = state.durable.members[state.self];
    if (self !== undefined) self.configEpoch = before.configEpoch;
    // Drop the broadcast pong, which would carry the new epoch.
    return { saves: true, outputs: outputs.filter(({ kind }) => kind !== 'send') };
  },
};

function assignedBy(input: Input<RedisShape>): string | null {
  if (input.kind !== 'request' || input.request.kind !== 'setslot') return null;
  return input.request.to === 'node' ? input.request.node : null;
}

function epochsOf({ self, durable }: RedisState) {
  return { currentEpoch: durable.currentEpoch, configEpoch: durable.members[self]?.configEpoch ?? 0 };
}
