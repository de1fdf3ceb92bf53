import { lookUp } from '#shared/base/table.ts';
import { dynamoProtocol } from '#shared/systems/dynamo/replica.ts';
import type { QuorumShape } from '#shared/systems/dynamo/types.ts';
import type { Protocol } from '#shared/sim/protocol.ts';

/** Wrong: a stand-in's acknowledgement counts for two replicas. */
export const doubleCount: Protocol<QuorumShape> = {
  ...dynamoProtocol,
  step(state, input, env) {
    if (input.kind === 'message' && input.message.kind === 'put-ok') {
      const work = lookUp(state.work, input.message.id);
      const places = work?.kind === 'put' ? work.places : [];
      const standsIn = places.some(({ node, owner }) => node === input.from && node !== owner);
      const other = places.find(({ node, state: answer }) => node !== input.from && answer !== 'answered');
      if (standsIn && other !== undefined) other.state = 'answered';
    }
    return dynamoProtocol.step(state, input, env);
  },
};
