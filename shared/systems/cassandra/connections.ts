import type { NodeId } from '../../sim/operation.ts';
import type { StreamsOf } from '../../sim/protocol.ts';
import { close } from '../common/step-context.ts';
import type { Message } from './messages.ts';
import type { StepContext } from './step-context.ts';
import type { CassandraKnobs, CassandraShape } from './types.ts';

const GOSSIP = 0;
const REQUESTS = 1;
const STREAMING = 2;

/**
 * A node has connections of its own to each other node: one for gossip, which must not wait for data, one for requests and
 * answers, and one for rows that move (net/OutboundConnections.java). One without an acknowledgement for 30 s is given up, and
 * so is an attempt after 2 s (`internode_tcp_user_timeout`, `internode_tcp_connect_timeout`).
 */
export const connections: StreamsOf<CassandraShape> = {
  lanes: 3,
  lane,
  repeats,
  lifetime,
  rule: () => ({ oneWay: true, silentFor: 30_000, opensWithin: 2000 }),
};

/** A node that is taken for dead is connected to anew, if there is anything to say to it (StorageService.java, onDead). */
export function interrupt(ctx: StepContext, node: NodeId): void {
  for (const connection of [GOSSIP, REQUESTS, STREAMING]) close(ctx, node, connection);
}

function lane({ kind }: Message): number {
  switch (kind) {
    case 'syn':
    case 'ack':
    case 'ack2':
    case 'echo':
    case 'echo-ok':
      return GOSSIP;
    case 'stream':
    case 'push':
    case 'stream-ask':
    case 'stream-rows':
    case 'stream-taken':
      return STREAMING;
    default:
      return REQUESTS;
  }
}

/**
 * A replica drops a request whose coordinator has given it up (`internode_timeout`, net/InboundMessageHandler.java). The
 * real one compares two clocks for that, which have to agree.
 */
function lifetime({ kind }: Message, { writeTimeout, counterTimeout, readTimeout }: CassandraKnobs): number {
  switch (kind) {
    case 'mutate':
    case 'hints':
    case 'prepare':
    case 'propose':
    case 'commit':
      return writeTimeout;
    case 'increment':
      return counterTimeout;
    case 'read':
      return readTimeout;
    default:
      return Infinity;
  }
}

/** Rounds of gossip tell all anew, and so does a node that asks once more for rows or gives them. */
function repeats(message: Message, earlier: Message): boolean {
  if (message.kind !== earlier.kind) return false;
  if (message.kind === 'stream-ask' || message.kind === 'stream-rows') {
    return 'id' in earlier && message.id === earlier.id;
  }
  return message.kind === 'syn' || message.kind === 'echo' || message.kind === 'echo-ok';
}
