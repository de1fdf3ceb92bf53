import type { StreamsOf } from '../../sim/protocol.ts';
import type { Ensemble, HBase, HBaseMessage } from './types.ts';

/**
 * The connections (lanes) between two nodes: those of their ZooKeeper servers, one for RPCs among masters, region
 * servers and HDFS, and one for the WAL pipeline. An RPC connection is dropped after 20 s of silence, and a
 * connection attempt after 10 s (`hbase.ipc.client.socket.timeout.read` and `.connect`, RpcClient.java). A WAL's
 * writer closes its connections itself.
 */
export function connectionsOf({ streams: inner }: Ensemble, ensembleKnobs: object): StreamsOf<HBase> {
  const calls = inner?.lanes ?? 0;
  return {
    lanes: calls + 2,
    // A long queue: ZooKeeper sends proposals one by one, and a follower would not notice a dropped one.
    waitingMax: 1000,
    lane(message) {
      switch (message.kind) {
        case 'ensemble':
          return inner?.lane(message.message, ensembleKnobs) ?? null;
        // These frames do their own ordering and retransmission (zookeeper/connection.ts).
        case 'ask-ensemble':
        case 'ensemble-answers':
          return null;
        case 'log-open':
        case 'log-append':
        case 'log-ack':
        case 'log-refused':
          return calls + 1;
        default:
          return calls;
      }
    },
    repeats: (message, earlier) =>
      message.kind === 'ensemble' && earlier.kind === 'ensemble'
        ? inner?.repeats?.(message.message, earlier.message) === true
        : isSameCall(message, earlier),
    asks: (message) => message.kind === 'ensemble' && inner?.asks?.(message.message) === true,
    rule(lane) {
      if (lane < calls) return inner?.rule?.(lane);
      return lane === calls ? { oneWay: true, silentFor: 20_000, opensWithin: 10_000 } : undefined;
    },
  };
}

/** The WAL pipeline's lane. If it closes, that data node counts as lost. */
export function logLaneOf({ streams }: Ensemble): number {
  return (streams?.lanes ?? 0) + 1;
}

/** True for a master's retry of the same request. */
function isSameCall(message: HBaseMessage, earlier: HBaseMessage): boolean {
  if (message.kind === 'log-recover') return earlier.kind === message.kind && earlier.log === message.log;
  if (message.kind !== 'open-region' && message.kind !== 'close-region') return false;
  return (
    earlier.kind === message.kind && earlier.region === message.region && earlier.server === message.server
  );
}
