import type { Transaction, ZabDurable, ZabState } from '#shared/systems/zookeeper/types.ts';
import { epochOf } from '#shared/systems/zookeeper/zxid.ts';
import { configOf } from '#shared/sim/node.ts';
import { dataOperations, type NodeId, type OperationRecord } from '#shared/sim/operation.ts';
import type { World } from '#shared/sim/world.ts';
import { Violation, type Invariants } from '../../support/fuzz.ts';

/**
 * Zab's properties (Junqueira, Reed, Serafini 2011, section III) and ZooKeeper's client guarantees, checked after
 * every input of every node: integrity, total order, one established leader per epoch, and that every committed
 * transaction is on a quorum's disks and in every later leader's history.
 */
export class ZabInvariants implements Invariants {
  readonly #leaders = new Map<number, NodeId>();
  /** The transactions that some server has delivered. Every other must deliver the same, in the same order. */
  readonly #delivered: Transaction[] = [];
  readonly #seen = new Map<NodeId, number>();

  /** Extracts the ZooKeeper server's state from a node's replica. Undefined if the node runs none. */
  readonly #stateOf: (replica: object) => ZabState | undefined;
  readonly #logOf: (world: World, node: NodeId) => readonly Transaction[];
  /** The voters according to the delivered transactions. */
  #voters: readonly NodeId[];

  constructor(
    world: World,
    members: readonly NodeId[] = configOf(world.setup, '', 1).members,
    stateOf: (replica: object) => ZabState | undefined = (replica) => replica as ZabState,
    logOf: (world: World, node: NodeId) => readonly Transaction[] = zabLog,
  ) {
    this.#voters = members;
    this.#stateOf = stateOf;
    this.#logOf = logOf;
  }

  afterInput(world: World, node: NodeId): void {
    const machine = world.node(node);
    const state = machine.up ? this.#stateOf(machine.replica) : undefined;
    if (state === undefined || state.role.kind === 'looking' || state.role.phase !== 'serve') return;
    if (state.role.kind === 'leading') this.#checkLeader(state);
    this.#checkDelivered(world, state);
  }

  /**
   * After recovery, no acknowledged write is missing and the servers have converged. As in ZooKeeper, two kinds of
   * server may be unable to rejoin: one that accepted a later epoch than the leader's from a failed candidate
   * (Learner.registerWithLeader), and one that logged an uncommitted configuration in which too few servers follow
   * the leader (FastLeaderElection.getVoteTracker).
   */
  afterRecovery(world: World): void {
    checkChanges(dataOperations(world.operations));
    const values = new Set(this.#delivered.map(({ change }) => valueOf(change)));
    for (const { class: outcome, kind, value, id } of world.operations) {
      if (outcome !== 'ok' || kind !== 'write' || values.has(JSON.stringify(value))) continue;
      throw new Violation('no acknowledged write is lost', `${id} wrote ${String(value)}`);
    }
    const trees = this.#followable(world).map(({ tree }) => JSON.stringify(tree));
    if (new Set(trees).size > 1) throw new Violation('convergence', 'servers hold different trees');
  }

  /** The voters, except those that cannot follow the leader until the next election. */
  #followable(world: World): ZabState[] {
    const states = this.#voters.flatMap((node) => this.#stateOf(world.node(node).replica) ?? []);
    const serving = states.filter(({ role }) => role.kind !== 'looking' && role.phase === 'serve');
    const led = serving.find(({ role }) => role.kind === 'leading');
    if (led === undefined) return states;
    const nodes = serving.map(({ self }) => self);
    return states.filter((state) => state.acceptedEpoch <= led.currentEpoch && canFindLeader(state, nodes));
  }

  #checkLeader(state: ZabState): void {
    const leader = this.#leaders.get(state.currentEpoch);
    if (leader === state.self) return;
    if (leader !== undefined) {
      const what = `${leader} and ${state.self} both lead epoch ${state.currentEpoch}`;
      throw new Violation('one leader an epoch', what);
    }
    this.#leaders.set(state.currentEpoch, state.self);
    // Only earlier epochs count: a server may learn late that it leads an epoch that is already over, and commits
    // nothing in it.
    const missing = this.#delivered.find(
      ({ zxid }, i) => epochOf(zxid) < state.currentEpoch && state.log[i]?.zxid !== zxid,
    );
    if (missing === undefined) return;
    const what = `${state.self} leads epoch ${state.currentEpoch} without ${missing.zxid.toString(16)}`;
    throw new Violation('a leader has what was committed', what);
  }

  #checkDelivered(world: World, state: ZabState): void {
    let seen = Math.min(this.#seen.get(state.self) ?? 0, state.applied);
    for (; seen < state.applied; seen++) {
      const transaction = state.log[seen] as Transaction;
      const known = this.#delivered[seen];
      if (known === undefined) this.#admit(world, state, seen, transaction);
      else if (known.zxid !== transaction.zxid || !isSame(known, transaction)) {
        const what = `${state.self} delivers ${transaction.zxid.toString(16)} in the place of ${known.zxid.toString(16)}`;
        throw new Violation('total order', what);
      }
    }
    this.#seen.set(state.self, seen);
  }

  #admit(world: World, state: ZabState, place: number, transaction: Transaction): void {
    const { change, zxid } = transaction;
    const holds = (node: NodeId) => this.#logOf(world, node)[place]?.zxid === zxid;
    const isQuorum = (voters: readonly NodeId[]) => voters.filter(holds).length > voters.length / 2;
    const next = change.kind === 'reconfig' ? change.voters : this.#voters;
    // A reconfiguration needs a quorum of both the old and the new voters.
    if (!isQuorum(this.#voters) || !isQuorum(next)) {
      const holders = world.setup.nodes.filter(holds);
      const what = `${state.self} delivers ${zxid.toString(16)}, held by ${holders.join(', ')}`;
      throw new Violation('commit needs a quorum', what);
    }
    this.#voters = next;
    this.#delivered.push(transaction);
  }
}

/**
 * True unless the server is looking, and the serving ones are not a quorum of the last configuration that it
 * logged.
 */
function canFindLeader({ role, configurations }: ZabState, serving: readonly NodeId[]): boolean {
  const voters = configurations?.at(-1)?.voters;
  if (role.kind !== 'looking' || voters === undefined) return true;
  return 2 * voters.filter((voter) => serving.includes(voter)).length > voters.length;
}

/**
 * Counts the reads that returned an older value than a write acknowledged before they began. ZooKeeper allows
 * these.
 */
export function countStaleReads(operations: readonly OperationRecord[]): number {
  const writes = operations.filter(({ kind, class: outcome }) => kind === 'write' && outcome === 'ok');
  return operations.filter(({ kind, class: outcome, key, invoked, result }) => {
    if (kind !== 'read' || outcome !== 'ok') return false;
    const revision = result?.revision ?? 0;
    return writes.some(
      (write) =>
        write.key === key &&
        (write.returned ?? invoked) < invoked &&
        (write.result?.revision ?? 0) > revision &&
        result?.value !== null,
    );
  }).length;
}

/** Writes are linearizable: their zxids respect real-time order. */
function checkChanges(operations: readonly OperationRecord[]): void {
  const changes = operations.filter(
    ({ kind, class: outcome, result }) =>
      ['write', 'add', 'remove', 'create'].includes(kind) &&
      outcome === 'ok' &&
      result?.revision !== undefined,
  );
  for (const later of changes) {
    const earlier = changes.find(
      ({ returned, result }) =>
        (returned ?? later.invoked) < later.invoked &&
        (result?.revision ?? 0) >= (later.result?.revision ?? 0),
    );
    if (earlier !== undefined) {
      throw new Violation('changes are in real-time order', `${later.id} is not after ${earlier.id}`);
    }
  }
}

function zabLog(world: World, node: NodeId): readonly Transaction[] {
  const machine = world.node(node);
  if (machine.up) return (machine.replica as ZabState).log;
  return (machine.durable as ZabDurable | null)?.log ?? [];
}

function isSame(a: Transaction, b: Transaction): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

function valueOf(change: Transaction['change']): string {
  return JSON.stringify('value' in change ? change.value : null);
}
