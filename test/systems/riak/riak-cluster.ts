import type { Durable, RiakState } from '#shared/systems/riak/types.ts';
import { foundingOwners, preferenceList } from '#shared/systems/riak/ring.ts';
import type { Ring } from '#shared/systems/riak/ring-state.ts';
import type { NodeId, OperationRecord, OperationRequest, Options, Value } from '#shared/sim/operation.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import { riak } from '#shared/systems/riak/riak.ts';
import { RingCluster } from '../../support/ring-cluster.ts';

/** Long enough for every node to detect a partition, which takes up to 75 s. */
export const NOTICED = 80_000;

/** Long enough after a heal for nodes to reconnect and for fallback vnodes to hand off. */
export const HANDED_OFF = 240_000;

/** A simulated Riak cluster, driven step by step by a test. */
export class RiakCluster extends RingCluster {
  constructor(size: number, knobs: object = {}, protocol: Protocol = riak.protocol, spares = 0) {
    super(riak, size, knobs, protocol, spares);
  }

  /** Starts an operation and advances time until it returns, for a little more than Riak's 60 s timeout at most. */
  override request(
    node: NodeId,
    kind: OperationRequest['kind'],
    key: string,
    rest: { readonly value?: Value; readonly options?: Options } = {},
  ): OperationRecord {
    const record = this.start(node, kind, key, rest);
    for (let i = 0; i < 6500 && record.returned === null; i++) this.pass(10);
    return record;
  }

  /** Runs an administrator's join or leave, which may take longer than a client's request. */
  change(node: NodeId, kind: 'join' | 'leave', key: NodeId, options: Options = {}): OperationRecord {
    const record = this.start(node, kind, key, { options });
    for (let i = 0; i < 200 && record.returned === null; i++) this.pass(1000);
    return record;
  }

  /** A member's stored ring. Throws if the ring has never changed. */
  ring(node: NodeId): Ring {
    const { ring } = (this.world.node(node).replica as RiakState).durable;
    if (!ring) throw new Error(`${node} has no ring that has changed`);
    return ring;
  }

  write(node: NodeId, key: string, value: Value, options: Options = {}): OperationRecord {
    return this.request(node, 'write', key, { value, options });
  }

  read(node: NodeId, key: string, options: Options = {}): OperationRecord {
    return this.request(node, 'read', key, { options });
  }

  /** The result of a read at this node: one value, or siblings. */
  values(node: NodeId, key: string, options: Options = {}): OperationRecord['result'] {
    const { result } = this.read(node, key, options);
    return result;
  }

  isolate(node: NodeId): void {
    this.world.apply({ kind: 'isolate', node });
  }

  /** The initial owners of a key's partitions. */
  owners(key: string): NodeId[] {
    return preferenceList(key, foundingOwners(this.world.setup.nodes), 3, () => true).map(({ node }) => node);
  }

  disk(node: NodeId): Durable {
    return (this.world.node(node).replica as RiakState).durable;
  }
}
