import { keysOf, lookUp, type Table } from '#shared/base/table.ts';
import {
  splitSlotsOf,
  keysIn,
  ownerOf,
  ownersIn,
  rangeAt,
  rangeOfSlot,
} from '#shared/systems/redis-cluster/owners.ts';
import { slotOf } from '#shared/systems/redis-cluster/slots.ts';
import { rangesOwnedBy } from '#shared/systems/redis-cluster/step-context.ts';
import type { RedisState } from '#shared/systems/redis-cluster/types.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { World } from '#shared/sim/world.ts';
import { Violation, type Invariants } from '../../support/fuzz.ts';

/**
 * Redis Cluster's guarantees: one owner per range and epoch, epochs that never decrease, one vote per epoch, and
 * eventually one configuration and identical replicas. Durability of acknowledged writes is not among them.
 */
export class RedisInvariants implements Invariants {
  /** The owner of each range in each config epoch. */
  readonly #owners = new Map<string, NodeId>();
  /**
   * The epochs that a master took without a vote when importing a slot. Another may be elected in the same epoch.
   */
  readonly #unvoted = new Set<number>();
  readonly #masters = new Map<NodeId, number>();
  /** The ranges that each node was importing. */
  readonly #importing = new Map<NodeId, readonly string[]>();
  /** The nodes that were ever replicas. As masters, they may hold keys that their predecessor had migrated away. */
  protected readonly heirs = new Set<NodeId>();
  readonly #epochs = new Map<NodeId, number>();
  readonly #votes = new Map<NodeId, number>();

  afterInput(world: World, id: NodeId): void {
    const node = world.node(id);
    if (!node.up) return;
    const state = node.replica as RedisState;
    const { currentEpoch, lastVoteEpoch, members } = state.durable;
    if (currentEpoch < (this.#epochs.get(id) ?? 0)) throw new Violation('epochs never go back', id);
    if (lastVoteEpoch < (this.#votes.get(id) ?? 0)) throw new Violation('votes never go back', id);
    this.#epochs.set(id, currentEpoch);
    this.#votes.set(id, lastVoteEpoch);
    const self = members[id];
    checkMigration(state);
    this.#checkTaken(state);
    if (self === undefined) return;
    if (self.master !== null) {
      this.heirs.add(id);
      this.#masters.delete(id);
      return;
    }
    if (self.configEpoch > (this.#masters.get(id) ?? self.configEpoch)) this.#unvoted.add(self.configEpoch);
    this.#masters.set(id, self.configEpoch);
    if (this.#unvoted.has(self.configEpoch)) return;
    for (const range of rangesOwnedBy(state, id)) {
      const claim = `${range} in ${self.configEpoch}`;
      const other = this.#owners.get(claim) ?? id;
      if (other !== id) throw new Violation('one owner in an epoch', `${claim}: ${other} and ${id}`);
      this.#owners.set(claim, id);
    }
  }

  /**
   * A node that completes an import must have the highest epoch that it knows, or the former owner's claim would
   * win.
   */
  #checkTaken({ self, durable }: RedisState): void {
    const epochOf = (node: NodeId): number => durable.members[node]?.configEpoch ?? 0;
    const own = epochOf(self);
    for (const range of this.#importing.get(self) ?? []) {
      if (ownerOf(durable, Number(range)) !== self) continue;
      const greatest = Math.max(...keysOf(durable.members).map(epochOf));
      if (own < greatest)
        throw new Violation('who takes a slot has the greatest epoch', `${self} in ${own} of ${greatest}`);
    }
    this.#importing.set(self, keysOf(durable.importing ?? {}));
  }

  afterRecovery(world: World): void {
    const states = membersOf(world);
    for (const cluster of clustersOf(states)) if (!cluster.some(ownsAsReplica)) checkOwners(cluster);
    for (const state of states) {
      const master = state.durable.members[state.self]?.master ?? null;
      if (master === null) continue;
      const leader = states.find(({ self }) => self === master);
      const [mine, its] = [state, leader].map((side) => JSON.stringify(sorted(side?.data ?? {})));
      if (mine !== its) throw new Violation('replicas agree', `${state.self} has ${mine}, ${master} ${its}`);
    }
  }
}

function sorted(data: object): unknown[] {
  return keysOf(data).map((key) => [key, (data as { [key: string]: unknown })[key]]);
}

/**
 * Further checks with membership changes, after a final fix: no slot is open or uncovered, masters have distinct
 * epochs, and every key is on its slot's owner, except after failovers and forgotten sources. They are skipped if
 * the fix refused to decide.
 */
export class RedisMembersInvariants extends RedisInvariants {
  /** Each node's importing ranges, with their sources. */
  readonly #sources = new Map<NodeId, Readonly<Table<NodeId>>>();
  /**
   * The imports, by node and range, that ended because their source was forgotten (clusterDelNode). The imported
   * keys stay, and no fix finds them until the node restarts and reopens the slot.
   */
  readonly #orphaned = new Set<string>();

  override afterInput(world: World, id: NodeId): void {
    super.afterInput(world, id);
    const { durable } = world.node(id).replica as RedisState;
    const before = this.#sources.get(id) ?? {};
    for (const range of keysOf(before)) {
      const isClosed = lookUp(durable.importing ?? {}, range) === undefined;
      if (isClosed && !((before[range] ?? id) in durable.members)) this.#orphaned.add(`${id} ${range}`);
    }
    this.#sources.set(id, { ...durable.importing });
  }

  override afterRecovery(world: World): void {
    super.afterRecovery(world);
    const fix = world.operations.findLast(
      ({ kind, options }) => kind === 'reshard' && options?.['fix'] === true,
    );
    if (fix?.class !== 'ok') {
      if (/^(\*\*\* Found|\[ERR] Sorry)/.test(fix?.error ?? '')) return;
      throw new Violation('what is broken can be fixed', fix?.error ?? 'the tool is at work still');
    }
    const clusters = clustersOf(membersOf(world));
    const fixed = clusters.find((cluster) => cluster.some(({ self }) => self === fix.node)) ?? [];
    // A node that was left on its own keeps its data if the reset was rejected.
    if (fixed.length > 1) checkMasters(fixed, (state, key) => this.#mayKeep(state, key));
  }

  #mayKeep({ self, durable }: RedisState, key: string): boolean {
    return this.heirs.has(self) || this.#orphaned.has(`${self} ${rangeAt(durable, slotOf(key))}`);
  }
}

/** True if a master may hold a key of another's slot even after the fix. */
type MayKeep = (state: RedisState, key: string) => boolean;

function checkMasters(cluster: readonly RedisState[], mayKeep: MayKeep): void {
  const masters = cluster.filter(({ self, durable }) => durable.members[self]?.master === null);
  const epochs = new Set(masters.map(({ self, durable }) => durable.members[self]?.configEpoch));
  if (epochs.size < masters.length)
    throw new Violation('masters have epochs of their own', [...epochs].join());
  for (const state of masters) {
    const { self, durable } = state;
    const { migrating = {}, importing = {} } = durable;
    if (importsFromNobody(state)) continue;
    if (keysOf({ ...migrating, ...importing }).length > 0) throw new Violation('no slot is open', self);
    // A master that joined later cannot learn of slots that a replica owns.
    if (ownersIn(durable).includes(null) && !cluster.some(ownsAsReplica))
      throw new Violation('every slot is somebody’s', self);
    const strays = keysOf(state.data).filter(
      (key) => ownerOf(durable, rangeAt(durable, slotOf(key))) !== self,
    );
    const stray = strays.find((key) => !mayKeep(state, key));
    if (stray !== undefined) throw new Violation('keys are where their slot is', `${self} has ${stray}`);
  }
}

/** The source of a MIGRATE keeps the keys until the target has replied. */
function checkMigration({ self, data, migration }: RedisState): void {
  const gone = migration?.keys.find((key) => !(key in data));
  if (gone !== undefined)
    throw new Violation('keys on their way are not lost', `${self} has no ${gone} any more`);
}

/**
 * True if a fix gave the node slots with ADDSLOTS after a failover or reshard had made it a replica, which Redis
 * allows. A replica advertises its master's slots and not its own, so only a node that claims the slot learns of
 * it, by an UPDATE. The replica rejects writes until a manual DELSLOTS and another fix.
 */
export function ownsAsReplica(state: RedisState): boolean {
  const { self, durable } = state;
  return durable.members[self]?.master !== null && rangesOwnedBy(state, self).length > 0;
}

/**
 * True if two concurrent commands left a slot open and unassigned, with all its keys on this node. A fix treats the
 * only node with keys as the owner (redis-cli.c, clusterManagerFixOpenSlot), tells the others so, and leaves this
 * one as it is.
 */
function importsFromNobody(state: RedisState): boolean {
  const { durable } = state;
  const { importing = {} } = durable;
  return keysOf(importing).some(
    (range) => ownerOf(durable, Number(range)) === null && keysIn(state, Number(range)).length > 0,
  );
}

/**
 * Nodes that know each other agree on the slots' owners. Slots that no node claims are exempt: as in real Redis, a
 * fix that races with a reshard can leave them for the next fix.
 */
function checkOwners(states: readonly RedisState[]): void {
  // An importing node ignores claims to the slot until redis-cli closes it.
  const open = new Set(states.flatMap(({ durable }) => keysOf(durable.importing ?? {}).map(Number)));
  const all = new Set(states.flatMap(({ durable }) => splitSlotsOf(durable)));
  const apart = [...all].filter((slot) => !open.has(rangeOfSlot(slot)));
  const ownersBy = states.map(({ durable }) => [
    ...durable.owners,
    ...apart.map((slot) => ownerOf(durable, rangeAt(durable, slot))),
  ]);
  const isClaimed = (place: number): boolean =>
    states.some(({ self }, index) => ownersBy[index]?.[place] === self);
  const claimed = ownersBy.map((owners) => owners.filter((_, place) => isClaimed(place)).join());
  if (new Set(claimed).size > 1) throw new Violation('all agree on the owners', claimed.join(' | '));
}

/**
 * Groups the nodes that know each other. A node that all others have forgotten is alone, whatever it knows, and one
 * that left may form a new cluster with nodes that meet it.
 */
function clustersOf(states: readonly RedisState[]): RedisState[][] {
  const clusters: RedisState[][] = [];
  for (const state of states) {
    const { self, durable } = state;
    const fellow = clusters.find((cluster) =>
      cluster.some((other) => other.self in durable.members && self in other.durable.members),
    );
    if (fellow === undefined) clusters.push([state]);
    else fellow.push(state);
  }
  return clusters;
}

/** The nodes that belong to the cluster. */
function membersOf(world: World): RedisState[] {
  const members = world.setup.nodes.filter((id) => world.view(id).role !== 'spare');
  return members.map((id) => world.node(id).replica as RedisState);
}
