import { digest } from '#shared/base/digest.ts';
import { clone, equal, freeze } from '#shared/base/json.ts';
import { lookUp, type Table } from '#shared/base/table.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import type { ReplicaView } from '#shared/sim/protocol.ts';
import type { Simulation } from '../../api.ts';
import { isClassCommand, type Command } from '../../command.ts';
import { keySnapshots, storageViews } from '../../key-snapshot.ts';
import type { FirstSeen, LossSnapshot, LossState } from '../log.ts';
import { openWorld, type OpenWorld } from '../open-world.ts';

/**
 * How many of a key's latest versions are remembered. One that has gone can return in a late message, and must not look
 * new. One that is forgotten counts as old, which can only add snapshots.
 */
const REMEMBERED_MAX = 64;

type WatchedKey = {
  /** Its writes, as indexes of `World.operations`. */
  readonly positions: number[];
  /** By version: how many members hold it. */
  readonly holders: Map<string, number>;
  /** Replaced, never changed, so that states can share it. */
  firstSeen: readonly FirstSeen[];
};

/**
 * Takes a snapshot of a key whenever a confirmed write may be lost and the evidence is about to go. The engine takes
 * its own only when a write is sent, and skips some under load, so it misses a loss that a write in flight covers up.
 *
 * It reads the views of the replicas, which every system has. That costs a view for each step, so it starts only at a
 * fault that can lose a whole value.
 */
export class LossWatcher {
  readonly #simulation: Simulation;
  readonly #world: OpenWorld;
  readonly #isWatched: (write: OperationRecord) => boolean;
  readonly #snapshots: LossSnapshot[];
  readonly #keys = new Map<string, WatchedKey>();
  /** What each node stored after its last step. Empty until a key is watched. */
  readonly #views = new Map<NodeId, ReplicaView>();
  readonly #nodesByReplica = new WeakMap<object, NodeId>();
  #indexed = 0;

  constructor(simulation: Simulation, isWatched: (write: OperationRecord) => boolean, seen: LossState) {
    this.#simulation = simulation;
    this.#world = openWorld(simulation.world);
    this.#isWatched = isWatched;
    this.#snapshots = seen.snapshots.map(freeze);
    this.#indexWrites(seen.firstSeen);
    const { protocol } = this.#world.setup;
    this.#world.setup.protocol = {
      ...protocol,
      step: (state, input, env) => {
        this.#indexWrites();
        const effects = protocol.step(state, input, env);
        const node = this.#keys.size === 0 ? undefined : this.#nodeOf(state);
        if (node !== undefined) this.#update(node, protocol.view(state));
        return effects;
      },
    };
  }

  /** The snapshots are not copied: use them before the simulation advances. */
  get state(): LossState {
    const firstSeen: Table<readonly FirstSeen[]> = {};
    for (const [key, watched] of this.#keys) firstSeen[key] = watched.firstSeen;
    return { snapshots: this.#snapshots, firstSeen };
  }

  get snapshots(): readonly LossSnapshot[] {
    return this.#snapshots;
  }

  /** A delete hides a loss without changing any copy, if all of them are already empty. */
  beforeCommand(command: Command): void {
    if (command.kind === 'operate') this.#snapshotIfInDoubt(command.operation.key);
  }

  /** A crash changes what a node stores without a step of its replica. */
  afterCommand(command: Command): void {
    this.#indexWrites();
    if (command.kind === 'operate' || isClassCommand(command) || this.#keys.size === 0) return;
    for (const [node, view] of storageViews(this.#simulation)) this.#update(node, view);
    for (const key of this.#keys.keys()) this.#snapshotIfInDoubt(key);
  }

  #indexWrites(firstSeen: LossState['firstSeen'] = {}): void {
    const { operations } = this.#world;
    for (let next = operations[this.#indexed]; next !== undefined; next = operations[++this.#indexed]) {
      if (!this.#isWatched(next)) continue;
      const watched = this.#keys.get(next.key) ?? this.#watch(next.key, lookUp(firstSeen, next.key) ?? []);
      watched.positions.push(this.#indexed);
    }
  }

  #watch(key: string, firstSeen: readonly FirstSeen[]): WatchedKey {
    if (this.#views.size === 0)
      for (const [node, view] of storageViews(this.#simulation)) this.#views.set(node, view);
    const watched: WatchedKey = { positions: [], holders: new Map(), firstSeen };
    this.#keys.set(key, watched);
    for (const view of this.#views.values()) countHolder(watched, versionsIn(view, key), 1);
    return watched;
  }

  #nodeOf(replica: object): NodeId | undefined {
    const node =
      this.#nodesByReplica.get(replica) ??
      this.#world.nodes.find((id) => this.#world.node(id).replica === replica);
    if (node !== undefined) this.#nodesByReplica.set(replica, node);
    return node;
  }

  #update(node: NodeId, view: ReplicaView): void {
    const previous = this.#views.get(node) ?? view;
    // A hint is no copy, but it would explain a write's absence in the next snapshot.
    if (!equal(previous.hints ?? [], view.hints ?? []))
      for (const key of this.#keys.keys()) this.#snapshotIfInDoubt(key);
    if (previous.role !== view.role || !equal(previous.data, view.data)) {
      for (const [key, watched] of this.#keys) {
        const [before, after] = [versionsIn(previous, key), versionsIn(view, key)];
        const appeared = after.filter((version) => !watched.holders.has(version));
        const isLastCopy = (version: string): boolean =>
          !after.includes(version) && watched.holders.get(version) === 1;
        if (appeared.length > 0 || before.some(isLastCopy)) this.#snapshotIfInDoubt(key);
        for (const version of appeared) noteAppearance(watched, version, this.#world.operations.length);
        countHolder(watched, after, 1);
        countHolder(watched, before, -1);
      }
    }
    this.#views.set(node, view);
  }

  /**
   * A write is lost only if all that the copies hold is older than its request. If that is true of any confirmed write,
   * it is also true of the one that was sent last.
   */
  #snapshotIfInDoubt(key: string): void {
    const { operations } = this.#world;
    const watched = this.#keys.get(key);
    const position = watched?.positions.findLast((one) => hadEffect(operations[one])) ?? -1;
    const latest = operations[position];
    if (watched === undefined || latest === undefined) return;
    if (watched.firstSeen.some(([version, sent]) => sent > position && watched.holders.has(version))) return;
    const snapshot = keySnapshots(this.#simulation, this.#views)(key);
    const last = this.#snapshots.findLast((one) => one.key === key);
    const isKnown =
      last !== undefined &&
      last.at >= (latest.returned ?? Infinity) &&
      last.isComplete === snapshot.isComplete &&
      last.mayBeAbsent === snapshot.mayBeAbsent &&
      equal(last.copies, snapshot.copies);
    if (isKnown) return;
    // A write may still be stored and confirmed in this millisecond, and must not count as missing.
    this.#snapshots.push(freeze({ ...clone(snapshot), at: snapshot.at - 1, position: operations.length }));
  }
}

function hadEffect(write: OperationRecord | undefined): boolean {
  return write?.class === 'ok' && write.result?.applied !== false;
}

/** Names each version of a key that a node has. A former member's data is nobody's copy. */
function versionsIn({ role, data }: ReplicaView, key: string): string[] {
  const copy = role === 'spare' ? undefined : lookUp(data, key);
  return copy?.values.map((value, i) => digest([copy.versions?.[i]?.id ?? copy.version, value])) ?? [];
}

function countHolder({ holders }: WatchedKey, versions: readonly string[], change: 1 | -1): void {
  for (const version of versions) {
    const count = (holders.get(version) ?? 0) + change;
    if (count > 0) holders.set(version, count);
    else holders.delete(version);
  }
}

function noteAppearance(watched: WatchedKey, version: string, sent: number): void {
  if (watched.firstSeen.some(([known]) => known === version)) return;
  watched.firstSeen = [...watched.firstSeen.slice(1 - REMEMBERED_MAX), [version, sent]];
}
