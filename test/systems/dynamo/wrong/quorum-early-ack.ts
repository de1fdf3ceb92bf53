import { dynamoProtocol } from '../../../../shared/systems/dynamo/replica.ts';
import type { QuorumShape } from '../../../../shared/systems/dynamo/types.ts';
import type { Protocol } from '../../../../shared/sim/protocol.ts';

/** Wrong: tells the writer "stored" as soon as the coordinator itself has the write. */
export const earlyAck: Protocol<QuorumShape> = {
  ...dynamoProtocol,
  init: (config, durable) => dynamoProtocol.init({ ...config, knobs: { ...config.knobs, w: 1 } }, durable),
};
