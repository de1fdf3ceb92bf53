import { canonical } from '#shared/base/json.ts';
import { keysOf } from '#shared/base/table.ts';
import { statusOf } from '#shared/systems/cassandra/statuses.ts';
import type { CassandraState, Durable } from '#shared/systems/cassandra/types.ts';
import { placement } from '#shared/systems/common/ring.ts';
import { dataOperations, type NodeId, type OperationRecord } from '#shared/sim/operation.ts';
import type { Protocol } from '#shared/sim/protocol.ts';
import type { World } from '#shared/sim/world.ts';
import { cassandra } from '#shared/systems/cassandra/cassandra.ts';
import {
  checkAgreement,
  checkNoInventedValues,
  checkCounter,
  checkOrder,
  checkSeat,
  diskOf,
  hasSince,
  timestampOf,
} from './cassandra-claims.ts';
import { cassandraFuzz } from './cassandra-fuzz.ts';
import type { FaultKind } from '../../support/fuzz-faults.ts';
import { type FuzzSubject, type Invariants, Violation } from '../../support/fuzz.ts';

const SPARES = 2;

/**
 * Ring changes take 30 seconds and need a quiet period. Resuming a node that is not paused serves as a no-op fault.
 */
const NO_FAULTS = Array<FaultKind>(30).fill('resume');

/** Bootstraps and decommissions, including concurrent ones, under heavy faults. */
export function cassandraMembersFuzz(
  knobs: object = {},
  protocol: Protocol = cassandra.protocol,
): FuzzSubject {
  const subject = cassandraFuzz(knobs, protocol);
  return {
    ...subject,
    sizes: [6, 7],
    spares: SPARES,
    faults: [...subject.faults, ...NO_FAULTS, 'join', 'join', 'join', 'leave', 'leave'],
    faultsFor: 150_000,
    // Longer than an admin tool waits for a silent machine.
    recoveryFor: 200_000,
    invariants: (world) => new MembersInvariants(world),
  };
}

/**
 * Also removes dead nodes with these commands. There is no final repair, which such a ring may be unable to run.
 */
export function cassandraRemovalsFuzz(commands: readonly string[] = ['removenode']): FuzzSubject {
  const subject = cassandraMembersFuzz();
  return {
    ...subject,
    probe: (node) => ({
      kind: 'write',
      key: 'probe',
      value: `by ${node}`,
      options: { consistency: 'ANY' },
    }),
    operation: (random, count) =>
      (random >>> 4) % 40 === 0
        ? {
            kind: 'leave',
            key: `n${1 + ((random >>> 12) % 7)}`,
            options: { command: commands[(random >>> 16) % commands.length] ?? 'removenode' },
          }
        : subject.operation(random, count),
    invariants: (world) => new MembersInvariants(world, { removals: true, force: commands.length > 1 }),
  };
}

/** The part of a node's state that determines its view of gossip statuses. */
type StatusView = Pick<CassandraState, 'self' | 'nodes' | 'members' | 'durable'>;

class MembersInvariants implements Invariants {
  readonly #world: World;
  readonly #factor: number;
  readonly #removals: boolean;
  /** True if nodes are dropped without re-replication, which can lose acknowledged writes. */
  readonly #force: boolean;
  /** The operations whose coordinator knew every node's current status. */
  readonly #informed = new Set<string>();
  /** True if two nodes were ever joining or leaving at once. Such movements can miss each other's rows. */
  #hasOverlapped = false;
  #open: OperationRecord[] = [];
  #asked = 0;

  constructor(world: World, { removals = false, force = false } = {}) {
    this.#world = world;
    this.#removals = removals;
    this.#force = force;
    this.#factor = (world.setup.knobs as { replicationFactor: number }).replicationFactor;
  }

  afterInput(world: World): void {
    while (this.#asked < world.operations.length) {
      const operation = world.operations[this.#asked++] as OperationRecord;
      this.#open.push(operation);
      if (this.#isInformed(operation.node)) this.#informed.add(operation.id);
      this.#hasOverlapped ||= this.#countOnTheirWay() > 1;
    }
    const done = this.#open.filter(({ returned }) => returned !== null);
    if (done.length === 0) return;
    for (const operation of done) if (operation.class === 'ok') this.#checkAnswer(operation);
    this.#open = this.#open.filter(({ returned }) => returned === null);
  }

  /**
   * Every admin command has ended, all nodes agree on the ring, replicas have converged, and no QUORUM write or
   * increment was lost.
   */
  afterRecovery(world: World): void {
    for (const { kind, id, returned } of world.operations) {
      if (returned === null) throw new Violation('operations end', `${kind} ${id}`);
    }
    for (const node of world.setup.nodes) {
      const { rows } = diskOf(world, node);
      for (const key of keysOf(rows)) checkNoInventedValues(world, key, rows[key] ?? {});
    }
    const ring = this.#agreedRing();
    if (!this.#hasOverlapped && !this.#force) this.#checkWritesStay(ring);
    if (this.#removals) return;
    for (const key of new Set(dataOperations(world.operations).map((operation) => operation.key))) {
      checkAgreement(world, key, placement(key, ring, this.#factor));
    }
    if (!this.#hasOverlapped) checkCounter(world, placement('likes', ring, 1)[0] ?? '');
  }

  /**
   * Quorums overlap for coordinators that know the current ring, so acknowledged writes are read. An unacknowledged
   * write may be read and then vanish, if its replica hands over to one that lacks it. Paxos state moves with the
   * rows.
   */
  #checkAnswer(operation: OperationRecord): void {
    const { key, kind, id } = operation;
    if (this.#removals || this.#hasOverlapped) return;
    if (key.startsWith('seat')) checkSeat(this.#world, operation);
    if (key !== 'title' || kind !== 'read' || !this.#informed.has(id)) return;
    const writes = this.#world.operations.filter((other) => other.kind === 'write');
    checkOrder(
      operation,
      writes.filter((write) => this.#informed.has(write.id)),
    );
  }

  #checkWritesStay(ring: readonly NodeId[]): void {
    const owners = placement('title', ring, this.#factor);
    const rows = owners.map((owner) => diskOf(this.#world, owner).rows['title'] ?? {});
    const writes = this.#world.operations.filter(({ key, kind }) => key === 'title' && kind === 'write');
    for (const write of writes.filter(({ class: outcome }) => outcome === 'ok')) {
      if (!rows.some((row) => hasSince(row, timestampOf(write)))) {
        throw new Violation('acknowledged writes stay', `${write.id} wrote ${String(write.value)}`);
      }
    }
  }

  /** The ring, on which all members and joining nodes must agree. */
  #agreedRing(): readonly NodeId[] {
    const states = this.#world.setup.nodes.map((node) => this.#stateOf(node));
    const members = states.filter(
      (state) => !['REMOVING', 'LEFT', null].includes(statusOf(state, state.self)),
    );
    const views = members.map((state) => canonical(state.nodes.map((node) => statusOf(state, node))));
    if (new Set(views).size > 1) throw new Violation('all agree on the ring', views.join(' '));
    const [first] = members;
    const isOn = (node: NodeId): boolean =>
      first !== undefined && ['NORMAL', 'LEAVING', 'REMOVING'].includes(statusOf(first, node) ?? '');
    return this.#world.setup.nodes.filter(isOn);
  }

  #countOnTheirWay(): number {
    return this.#world.setup.nodes.filter((node) =>
      ['JOINING', 'LEAVING'].includes(statusOf(this.#stateOf(node), node) ?? ''),
    ).length;
  }

  #isInformed(node: NodeId): boolean {
    const coordinator = this.#stateOf(node);
    return this.#world.setup.nodes.every(
      (other) => statusOf(coordinator, other) === statusOf(this.#stateOf(other), other),
    );
  }

  /** A node's state or, if it is down, what its disk says. */
  #stateOf(self: NodeId): StatusView {
    const { nodes } = this.#world.setup;
    const { up, replica, durable } = this.#world.node(self);
    if (up) return replica as CassandraState;
    return { self, nodes, members: nodes.slice(0, -SPARES), durable: durable as Durable };
  }
}
