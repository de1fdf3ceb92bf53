import { canonical } from '#shared/base/json.ts';
import { keysOf } from '#shared/base/table.ts';
import { mergeCells } from '#shared/data/cells.ts';
import { blockFor, type Consistency } from '#shared/systems/cassandra/consistency.ts';
import type { Durable } from '#shared/systems/cassandra/types.ts';
import { placement } from '#shared/systems/common/ring.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import type { World } from '#shared/sim/world.ts';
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
import { type Invariants, Violation } from '../../support/fuzz.ts';
import type { PaxosState } from '#shared/systems/cassandra/messages.ts';

/** Counts of Cassandra's known anomalies in the runs. */
export type Anomalies = Map<
  | 'a stale read'
  | 'a later write lost to an earlier one'
  | 'a deleted value came back'
  | 'half a transaction completed',
  number
>;

/** Cassandra's guarantees at each consistency level, with a fixed ring. */
export class CassandraInvariants implements Invariants {
  readonly #world: World;
  readonly #anomalies: Anomalies;
  readonly #factor: number;
  readonly #before = new Map<NodeId, Durable['rows']>();
  readonly #proposals = new Map<string, string>();
  readonly #checked = new WeakSet<PaxosState>();
  #open: OperationRecord[] = [];
  #asked = 0;

  constructor(world: World, anomalies: Anomalies) {
    this.#world = world;
    this.#anomalies = anomalies;
    this.#factor = (world.setup.knobs as { replicationFactor: number }).replicationFactor;
  }

  afterInput(world: World, node: NodeId): void {
    const disk = diskOf(world, node);
    this.#checkRows(node, disk);
    this.#checkProposals(disk);
    while (this.#asked < world.operations.length) {
      this.#open.push(world.operations[this.#asked++] as OperationRecord);
    }
    const done = this.#open.filter(({ returned }) => returned !== null);
    if (done.length === 0) return;
    for (const operation of done) if (operation.class === 'ok') this.#checkAnswer(operation);
    this.#open = this.#open.filter(({ returned }) => returned === null);
  }

  /** After the repairs all replicas agree and counters have lost nothing. Lost writes are counted as anomalies. */
  afterRecovery(world: World): void {
    for (const key of this.#keys()) checkAgreement(world, key, this.#ownersOf(key));
    checkCounter(world, this.#ownersOf('likes')[0] ?? '');
    this.#lookForLostWrites();
  }

  /** A replica's cell never goes back to an older version. Rows are immutable. */
  #checkRows(node: NodeId, { rows }: Durable): void {
    const before = this.#before.get(node) ?? {};
    for (const key of keysOf(rows)) {
      const [was, is] = [before[key] ?? {}, rows[key] ?? {}];
      if (was === is) continue;
      if (canonical(mergeCells(is, was)) !== canonical(is) && !this.#purges()) {
        throw new Violation('cells only get newer', `${node} had ${canonical(was)}, has ${canonical(is)}`);
      }
      checkNoInventedValues(this.#world, key, is);
    }
    this.#before.set(node, { ...rows });
  }

  /** Each ballot has only one proposal. A key's Paxos state is immutable. */
  #checkProposals({ paxos }: Durable): void {
    for (const key of keysOf(paxos)) {
      const kept = paxos[key];
      if (kept === undefined || this.#checked.has(kept)) continue;
      this.#checked.add(kept);
      for (const proposal of [kept.accepted, kept.committed]) {
        if (proposal === null) continue;
        const id = `${key} ${proposal.ballot.at} ${proposal.ballot.node}`;
        const text = canonical(proposal.cells);
        if ((this.#proposals.get(id) ?? text) !== text) {
          throw new Violation(
            'a ballot stands for one proposal',
            `${id}: ${this.#proposals.get(id)} and ${text}`,
          );
        }
        this.#proposals.set(id, text);
      }
    }
  }

  #checkAnswer(operation: OperationRecord): void {
    const { kind, key, options } = operation;
    if (kind === 'write' || kind === 'add') {
      if (operation.result?.applied === undefined) this.#checkCopies(operation, levelOf(operation));
    }
    // This key is written and read only at QUORUM.
    if (key === 'title' && kind === 'read') checkOrder(operation, this.#world.operations);
    if (key.startsWith('seat')) this.#checkSeat(operation);
    if (kind === 'read' && options?.['consistency'] === 'ONE') this.#lookForStaleRead(operation);
  }

  /**
   * When a write is acknowledged, as many replicas as its level requires have it or something later. Skipped if
   * tombstones may already have been purged.
   */
  #checkCopies(operation: OperationRecord, level: Consistency): void {
    if (this.#purges()) return;
    const { id, key, value } = operation;
    const at = timestampOf(operation);
    const owners = this.#ownersOf(key);
    const has = ({ rows }: Durable) => hasSince(rows[key] ?? {}, at);
    const copies = owners.filter((owner) => has(diskOf(this.#world, owner))).length;
    const hints = this.#world.setup.nodes.filter((node) =>
      owners.some((owner) => hasSince(diskOf(this.#world, node).hints[owner]?.[key]?.cells ?? {}, at)),
    ).length;
    if (copies < blockFor(level, this.#factor) && (level !== 'ANY' || copies + hints === 0)) {
      throw new Violation(
        'as many copies as the level says',
        `${id} (${String(value)}, ${level}): ${copies}`,
      );
    }
  }

  #checkSeat(operation: OperationRecord): void {
    const owner = checkSeat(this.#world, operation);
    const taker = this.#world.operations.find(({ key, value }) => key === operation.key && value === owner);
    if (taker?.class === 'info' && taker.returned !== null) this.#count('half a transaction completed');
  }

  /** Looks for a write that began after the winning one had completed, and lost to it through clock skew. */
  #lookForLostWrites(): void {
    const row = diskOf(this.#world, this.#ownersOf('order')[0] ?? '').rows['order'] ?? {};
    const final = row['/value'];
    const writes = this.#world.operations.filter(({ kind, key }) => key === 'order' && kind === 'write');
    const winner = writes.find(({ value }) => final?.deleted === null && value === final.value);
    if (winner === undefined) return;
    const end = winner.returned ?? Number.MAX_SAFE_INTEGER;
    if (writes.some(({ class: outcome, invoked }) => outcome === 'ok' && invoked > end)) {
      this.#count('a later write lost to an earlier one');
    }
    const deletes = this.#world.operations.filter(({ kind, key }) => key === 'order' && kind === 'delete');
    if (deletes.some((one) => one.class === 'ok' && timestampOf(one) > timestampOf(winner))) {
      this.#count('a deleted value came back');
    }
  }

  #lookForStaleRead(read: OperationRecord): void {
    const earlier = this.#world.operations.filter(
      ({ kind, key, class: outcome, returned }) =>
        key === read.key &&
        kind === 'write' &&
        outcome === 'ok' &&
        returned !== null &&
        returned < read.invoked,
    );
    if (earlier.some((write) => timestampOf(write) > timestampOf(read))) this.#count('a stale read');
  }

  #count(what: Anomalies extends Map<infer K, number> ? K : never): void {
    this.#anomalies.set(what, (this.#anomalies.get(what) ?? 0) + 1);
  }

  #purges(): boolean {
    return (this.#world.setup.knobs as { gcGrace: number }).gcGrace < 1000;
  }

  #keys(): Set<string> {
    return new Set(this.#world.operations.map(({ key }) => key));
  }

  #ownersOf(key: string): NodeId[] {
    return placement(key, this.#world.setup.nodes, this.#factor);
  }
}

function levelOf({ options }: OperationRecord): Consistency {
  return (options?.['consistency'] as Consistency | undefined) ?? 'ONE';
}
