import { lookUp, unorderedKeysOf, type Table } from '#shared/base/table.ts';
import type { Driver } from '#shared/sim/driver.ts';
import { isWrite, type NodeId, type Operation, type OperationRecord } from '#shared/sim/operation.ts';
import type { Effects, Input, Output, Protocol, ProtocolTypes } from '#shared/sim/protocol.ts';
import type { Simulation } from '../api.ts';
import type { Command } from '../command.ts';
import { ChangeTree } from './change-tree.ts';
import { Copy, ticketOf } from './copy.ts';
import { NONE, type ChangeId, type Heads, type LossState, type WitnessState } from './log.ts';
import { LossWatcher } from './losses/loss-watcher.ts';
import {
  driversIn,
  IDS_PER_INCARNATION,
  openWorld,
  outputsOf,
  type OpenWorld,
  type StepResult,
} from './open-world.ts';
import type { Shard } from './readers/reader.ts';
import { canLoseValues, witnessedStores, type WitnessedStore } from './stores.ts';
import { VersionWatcher } from './versions/version-watcher.ts';
import { isWholeValueWrite } from './versions/whole-value.ts';

/** What the three systems' drivers have in common. `request` is the ID of an operation's latest request. */
type DriverState = {
  readonly self: NodeId;
  readonly open: Table<{ readonly operation: Operation; readonly request: number }>;
};

/** A member's data: its memory or, while it is down, its disk. */
export type MemberCopy = { readonly head: ChangeId; readonly shard: Shard };

/**
 * Watches which writes each copy of the data has. Released engines do not record that, so the witness works outside
 * them: it wraps the steps of the replicas and drivers, and only reads. Where a failover can discard writes, it keeps a
 * tree of changes. Where one version beats another, it has a watcher of versions. For all other writes, it has a
 * watcher of losses.
 */
export class Witness {
  readonly tree: ChangeTree;
  /** Null if no store needs one. */
  readonly versions: VersionWatcher | null;
  readonly #simulation: Simulation;
  readonly #world: OpenWorld;
  readonly #stores: readonly WitnessedStore[];
  /** By store and node. */
  readonly #copies = new Map<WitnessedStore, Map<NodeId, Copy>>();
  /** Whether the replica that was created last found data on its disk. Its `start` follows at once. */
  #hasDisk = true;
  #losses: LossWatcher | null = null;

  /** `seen`: what a witness of the same run had seen by the world's present. */
  constructor(simulation: Simulation, seen: WitnessState) {
    const { header, world } = simulation;
    const { failover: stores, versioned } = witnessedStores(header);
    this.#simulation = simulation;
    this.tree = new ChangeTree(seen.log);
    this.#world = openWorld(world);
    this.#stores = stores;
    for (const store of stores) {
      const copyOf = (node: NodeId): Copy =>
        new Copy(this.tree, world, store.name, lookUp(seen.heads, headsName(store, node)) ?? [NONE, NONE]);
      this.#copies.set(store, new Map(world.nodes.map((node) => [node, copyOf(node)])));
    }
    this.versions = seen.versions === undefined ? null : new VersionWatcher(world, versioned, seen.versions);
    if (seen.losses !== undefined) this.#watchLosses(seen.losses);
    if (stores.length === 0) return;
    const { setup } = this.#world;
    setup.protocol = this.#watchReplicas(setup.protocol);
    setup.driver = this.#watchDrivers(setup.driver);
  }

  /** The logs are not copied: use them before the simulation advances. */
  get state(): WitnessState {
    const heads: Table<Heads> = {};
    for (const [store, copies] of this.#copies) {
      for (const [node, copy] of copies) {
        if (copy.heads.some((head) => head !== NONE)) heads[headsName(store, node)] = copy.heads;
      }
    }
    return {
      log: this.tree.log,
      heads,
      ...(this.versions && { versions: this.versions.log.state }),
      ...(this.#losses && { losses: this.#losses.state }),
    };
  }

  /** Null before the first fault that can lose a whole value. */
  get losses(): LossWatcher | null {
    return this.#losses;
  }

  /** Whether it watches nothing, and so has nothing to store. */
  get isIdle(): boolean {
    return this.#stores.length === 0 && this.versions === null && this.#losses === null;
  }

  /** The simulation must have advanced to the command's time. */
  beforeCommand(command: Command): void {
    if (this.#losses === null && canLoseValues(this.#simulation.header, command))
      this.#watchLosses({ snapshots: [], firstSeen: {} });
    this.#losses?.beforeCommand(command);
  }

  afterCommand(command: Command): void {
    this.versions?.afterCommand(command);
    this.#losses?.afterCommand(command);
  }

  /** The members' copies, by the name of their store. */
  copies(): Map<string, MemberCopy[]> {
    const byStore = new Map<string, MemberCopy[]>();
    for (const [store, copies] of this.#copies) {
      const members = [...copies].flatMap(([id, copy]) => {
        const { up, durable, replica } = this.#world.node(id);
        const [memory, disk] = copy.heads;
        const shard = store.reader.shardOf(store.stateIn(replica));
        const onDisk = durable === null ? NONE : disk;
        return shard === null ? [] : [{ head: up ? memory : onDisk, shard }];
      });
      byStore.set(store.name, members);
    }
    return byStore;
  }

  /** Notes the writes that clients have sent while no witness was watching, and that are still open. */
  noteOpenRequests(): void {
    for (const node of this.#world.nodes) this.#noteRequests(this.#world.node(node).driver, () => true);
  }

  #watchLosses(seen: LossState): void {
    const { header, plan } = this.#simulation;
    const { failover, versioned } = witnessedStores(header);
    const isWatched = (write: OperationRecord): boolean => {
      const hasKey = (store: Pick<WitnessedStore, 'has'>): boolean => store.has(write.key);
      // Nobody knows what a student's program stores.
      if (plan.system.isExternal || failover.some(hasKey)) return false;
      return isWrite(write) && !(isWholeValueWrite(write) && versioned.some(hasKey));
    };
    this.#losses = new LossWatcher(this.#simulation, isWatched, seen);
  }

  #watchReplicas(protocol: Protocol): Protocol {
    return {
      ...protocol,
      init: (config, durable) => {
        this.#hasDisk = durable !== null;
        return protocol.init(config, durable);
      },
      step: (state, input, env) =>
        this.#follow(0, state, input, () => protocol.step(state, input, env)) as Effects<ProtocolTypes>,
    };
  }

  /** Runs a step inside the readers of the stores from `index` on. Some inputs, such as `start`, go to every store. */
  #follow(index: number, state: object, input: Input<ProtocolTypes>, step: () => StepResult): StepResult {
    const store = this.#stores[index];
    if (store === undefined) return step();
    const own = store.inputIn(input);
    const replica = store.stateIn(state) as { readonly self: NodeId };
    const copy = this.#copies.get(store)?.get(replica.self);
    if (own === null || copy === undefined) return this.#follow(index + 1, state, input, step);
    if (own.kind === 'start') copy.restart(this.#hasDisk);
    let result: StepResult = [];
    const stepAndRead = (): readonly Output<ProtocolTypes>[] => {
      result = this.#follow(index + 1, state, input, step);
      return store.outputsIn(outputsOf(result));
    };
    store.reader.follow(replica, own, stepAndRead, copy);
    return result;
  }

  #watchDrivers(driver: Driver): Driver {
    return {
      ...driver,
      step: (state, input, env) => {
        const outputs = driver.step(state, input, env);
        for (const output of outputs) {
          if (output.kind === 'request') this.#noteRequests(state, (id) => id === output.id);
        }
        return outputs;
      },
    };
  }

  /** A server may carry a request out long after its client has given up, so the log keeps whose it was. */
  #noteRequests(state: object, isSent: (id: number) => boolean): void {
    const drivers = driversIn(state);
    for (const store of this.#stores) {
      const { self, open } = store.stateIn(drivers) as DriverState;
      const sent = unorderedKeysOf(open)
        .filter((name) => isSent(store.requestId(open[name]?.request ?? 0)))
        .sort();
      for (const name of sent) {
        const { operation, request = 0 } = open[name] ?? {};
        if (operation === undefined || request === 0 || !isWrite(operation)) continue;
        const { incarnation, clientIncarnation = incarnation } = this.#world.node(self);
        const ticket = ticketOf(self, store.requestId(request) + clientIncarnation * IDS_PER_INCARNATION);
        // An application numbers an operation's parts as in `n1-4/2`.
        const [id = ''] = operation.id.split('/');
        if (this.tree.request(ticket) === undefined) this.tree.add(['request', ticket, operation.key, id]);
      }
    }
  }
}

function headsName({ name }: WitnessedStore, node: NodeId): string {
  return `${name}/${node}`;
}
