import { keysOf } from '#shared/base/table.ts';
import { dynamoDb } from '#shared/systems/dynamodb/replica.ts';
import type { DynamoDbShape } from '#shared/systems/dynamodb/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: a leader renews its lease whether or not its heartbeats are acknowledged. */
export const readsWithoutLease: Protocol<DynamoDbShape> = {
  ...dynamoDb,
  step(state, input, env) {
    for (const id of keysOf(state.groups)) {
      const group = state.groups[id];
      if (group?.role !== 'leader') continue;
      group.confirmed = group.tick;
      group.confirmedAt = env.now;
    }
    return dynamoDb.step(state, input, env);
  },
};
