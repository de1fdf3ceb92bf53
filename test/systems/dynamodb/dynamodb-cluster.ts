import { groupOf, groupsOf, regionOf } from '#shared/systems/dynamodb/placement.ts';
import type { DynamoDbKnobs, DynamoDbState } from '#shared/systems/dynamodb/types.ts';
import type { NodeId, OperationRecord, Options, Value } from '#shared/sim/operation.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import { dynamodb } from '#shared/systems/dynamodb/dynamodb.ts';
import { RingCluster } from '../../support/ring-cluster.ts';

/** Long enough for a lease to expire and a new leader to be elected. */
export const ELECTED = 12_000;

/** A DynamoDB cluster that a test drives step by step. */
export class DynamoDbCluster extends RingCluster {
  constructor(size: number, knobs: Partial<DynamoDbKnobs> = {}, protocol: Protocol = dynamodb.protocol) {
    super(dynamodb, size, knobs, protocol);
    this.pass(1000);
  }

  write(node: NodeId, key: string, value: Value, options: Options = {}): OperationRecord {
    return this.request(node, 'write', key, { value, options });
  }

  read(node: NodeId, key: string, options: Options = {}): OperationRecord {
    return this.request(node, 'read', key, { options });
  }

  consistent(node: NodeId, key: string): OperationRecord {
    return this.read(node, key, { consistentRead: true });
  }

  /** A key's replicas in the requester's Region. */
  replicas(key: string, requester: NodeId = 'n1'): readonly NodeId[] {
    return groupsOf(this.#layout)[this.#group(key, requester)] ?? [];
  }

  leaders(key: string, requester: NodeId = 'n1'): NodeId[] {
    const group = this.#group(key, requester);
    return this.replicas(key, requester).filter((node) => {
      const { up, replica } = this.world.node(node);
      return up && (replica as DynamoDbState).groups[group]?.role === 'leader';
    });
  }

  get #layout() {
    const { nodes, knobs } = this.world.setup;
    return { nodes, knobs: knobs as DynamoDbKnobs };
  }

  #group(key: string, requester: NodeId): string {
    return groupOf(key, regionOf(requester, this.#layout), this.#layout);
  }
}
