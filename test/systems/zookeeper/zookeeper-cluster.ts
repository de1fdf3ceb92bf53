import { assert } from '#shared/base/assert.ts';
import type { ZabState } from '#shared/systems/zookeeper/types.ts';
import type { NodeId, OperationRecord, OperationRequest } from '#shared/sim/operation.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import { World } from '#shared/sim/world.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { zooKeeper } from '#shared/systems/zookeeper/zookeeper.ts';

/** A simulated ZooKeeper ensemble, with helpers for writing scenarios. */
export class ZooKeeperCluster {
  readonly world: World;
  readonly nodes: readonly NodeId[];

  constructor(size: number, knobs: object = {}, protocol: Protocol = zooKeeper.protocol) {
    this.nodes = Array.from({ length: size }, (_, i) => `n${i + 1}`);
    this.world = new World({
      protocol,
      driver: zooKeeper.driver,
      knobs: resolveKnobs(zooKeeper, knobs, size),
      nodes: [...this.nodes],
      groups: {},
      network: { delay: 5, jitter: 5 },
      seed: 1,
    });
  }

  /** Waits until a server leads and all serve. */
  elect(): NodeId {
    for (let i = 0; i < 400; i++) {
      this.pass(100);
      const leader = this.leader();
      if (leader !== null && this.nodes.every((node) => this.serves(node))) return leader;
    }
    throw new Error('no leader after 40 seconds');
  }

  /** The serving leader with the highest epoch. */
  leader(): NodeId | null {
    const leading = this.nodes.filter((node) => {
      const { role } = this.state(node);
      return this.world.node(node).up && role.kind === 'leading' && role.phase === 'serve';
    });
    leading.sort((a, b) => this.state(b).currentEpoch - this.state(a).currentEpoch);
    return leading[0] ?? null;
  }

  serves(node: NodeId): boolean {
    const { role } = this.state(node);
    return this.world.node(node).up && role.kind !== 'looking' && role.phase === 'serve';
  }

  state(node: NodeId): ZabState {
    return this.world.node(node).replica as ZabState;
  }

  others(...nodes: NodeId[]): NodeId[] {
    return this.nodes.filter((node) => !nodes.includes(node));
  }

  pass(time: number): void {
    this.world.advance(this.world.now + time);
  }

  cut(from: readonly NodeId[], to: readonly NodeId[], oneWay = false): void {
    this.world.apply({ kind: 'cut', from: { nodes: [...from] }, to: { nodes: [...to] }, oneWay });
  }

  heal(): void {
    this.world.apply({ kind: 'heal', between: null });
  }

  /** Starts an operation, and returns the record that will receive its outcome. */
  start(node: NodeId, operation: OperationRequest): OperationRecord {
    this.world.apply({ kind: 'operate', node, operation });
    const record = this.world.operations.at(-1);
    assert(record !== undefined, 'an operation has a record');
    return record;
  }

  /** Starts an operation and advances time until it returns, for at most `limit` ms. */
  request(node: NodeId, operation: OperationRequest, limit = 5000): OperationRecord {
    const record = this.start(node, operation);
    for (let waited = 0; waited < limit && record.returned === null; waited += 10) this.pass(10);
    return record;
  }

  write(node: NodeId, key: string, value: string, limit?: number): OperationRecord {
    return this.request(node, { kind: 'write', key, value }, limit);
  }

  read(node: NodeId, key: string, limit?: number): OperationRecord {
    return this.request(node, { kind: 'read', key }, limit);
  }

  /** A key's value in a server's local tree. */
  held(node: NodeId, key: string): unknown {
    return this.state(node).tree.znodes[key]?.value ?? null;
  }
}
