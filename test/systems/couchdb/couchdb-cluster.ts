import { winnerOf } from '#shared/data/revision-tree.ts';
import { documentAt } from '#shared/systems/couchdb/database.ts';
import { copiesOf } from '#shared/systems/couchdb/shards.ts';
import type { CouchKnobs, CouchState, Document } from '#shared/systems/couchdb/types.ts';
import type { NodeId, OperationRecord, OperationRequest, Options, Value } from '#shared/sim/operation.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import { couchdb } from '#shared/systems/couchdb/couchdb.ts';
import { RingCluster } from '../../support/ring-cluster.ts';

/** Long enough for every node of a cluster to detect a partition, which takes up to 75 s. */
export const NOTICED = 80_000;

/** Long enough after a heal for replicators to retry, whatever their backoff, and for nodes to reconnect. */
export const REPLICATED = 400_000;

/** A simulated set of CouchDB nodes, driven step by step by a test. */
export class CouchCluster extends RingCluster {
  /** `spares`: how many of the nodes, the last ones, are spare machines. */
  constructor(
    size: number,
    knobs: Partial<CouchKnobs> = {},
    protocol: Protocol = couchdb.protocol,
    spares = 0,
  ) {
    super(couchdb, size, knobs, protocol, spares);
  }

  /** Runs an administrator's join or leave, which may take five minutes for each step. */
  change(node: NodeId, kind: 'join' | 'leave', key: NodeId, options: Options = {}): OperationRecord {
    const record = this.start(node, kind, key, { options });
    for (let i = 0; i < 2000 && record.returned === null; i++) this.pass(1000);
    return record;
  }

  /** Starts an operation and advances time until it returns, for two 60 s timeouts at most. */
  override request(
    node: NodeId,
    kind: OperationRequest['kind'],
    key: string,
    rest: { readonly value?: Value; readonly expected?: Value; readonly options?: Options } = {},
  ): OperationRecord {
    const record = this.start(node, kind, key, rest);
    for (let i = 0; i < 13_000 && record.returned === null; i++) this.pass(10);
    return record;
  }

  write(node: NodeId, key: string, value: Value, options: Options = {}): OperationRecord {
    return this.request(node, 'write', key, { value, options });
  }

  read(node: NodeId, key: string, options: Options = {}): OperationRecord {
    return this.request(node, 'read', key, { options });
  }

  /** Which nodes of a cluster keep copies of a key. */
  copies(key: string): NodeId[] {
    const { nodes, knobs } = this.world.setup;
    return copiesOf(key, { nodes, knobs: knobs as CouchKnobs });
  }

  tree(node: NodeId, key: string): Document {
    return documentAt(this.world.node(node).replica as CouchState, key);
  }

  /** Each node's winning value of a key. */
  winners(key: string): unknown[] {
    return this.world.setup.nodes.map((node) => {
      const winner = winnerOf(this.tree(node, key));
      return winner === null || winner.deleted ? null : winner.value;
    });
  }
}
