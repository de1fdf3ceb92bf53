import { dynamoDb } from '#shared/systems/dynamodb/replica.ts';
import type { DynamoDbShape } from '#shared/systems/dynamodb/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: a new leader ignores the accepted items in the promises that it receives. */
export const takesNothingOver: Protocol<DynamoDbShape> = {
  ...dynamoDb,
  step(state, input, env) {
    if (input.kind !== 'message' || input.message.kind !== 'promise') {
      return dynamoDb.step(state, input, env);
    }
    return dynamoDb.step(state, { ...input, message: { ...input.message, items: {} } }, env);
  },
};
