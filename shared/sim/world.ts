import { assert } from '../base/assert.ts';
import { digest } from '../base/digest.ts';
import { clone } from '../base/json.ts';
import type { Table } from '../base/table.ts';
import { openDecisionOf } from './by-hand.ts';
import { Cluster } from './cluster.ts';
import type { ClusterCommand, Traffic } from './command.ts';
import type { Move, OpenDecision } from './decision.ts';
import type { Fault, Quality } from './faults.ts';
import type { Counts, Leadership } from './ledger.ts';
import { configOf, type NodeState } from './node.ts';
import type { NodeId, OperationRecord } from './operation.ts';
import type { ReplicaView } from './protocol.ts';
import { refuse } from './refuse.ts';
import { packMirror, type SeatMirror } from './seat.ts';
import type { Setup } from './setup.ts';
import type { WorldState } from './state.ts';
import type { Flight, SeatInput, TimelineEvent, Waiting } from './timeline.ts';

/**
 * A cluster in virtual time. Deterministic: the same setup and the same commands at the same times give
 * the same run, event by event, on any machine.
 */
export class World {
  readonly #cluster: Cluster;
  #wholeSince: number | null = 0;

  /** A world whose nodes have just been started, or one that goes on from what `save` kept. */
  constructor(setup: Setup, state: WorldState | null = null) {
    this.#cluster = new Cluster(setup);
    if (state === null) {
      for (const slot of this.#cluster.slots) this.#cluster.input(slot, { kind: 'start' });
    } else {
      this.#wholeSince = state.wholeSince;
      this.#cluster.load(clone(state));
    }
  }

  /** The world that `save` kept. It goes on exactly as the saved one would have. */
  static load(setup: Setup, state: WorldState): World {
    return new World(setup, state);
  }

  get setup(): Setup {
    return this.#cluster.setup;
  }

  /** Every machine, members and spares, in a fixed order. */
  get nodes(): readonly NodeId[] {
    return this.setup.nodes;
  }

  /** Virtual time, milliseconds. */
  get now(): number {
    return this.#cluster.now;
  }

  /** Called with everything that happens, as it happens. Null while nobody watches. */
  set observe(observer: ((event: TimelineEvent) => void) | null) {
    this.#cluster.observe = observer;
  }

  /** Called with every input of every node, in order: what seats are sent. Null while nobody listens. */
  set onInput(listener: ((node: NodeId, input: SeatInput) => void) | null) {
    this.#cluster.onInput = listener;
  }

  get groups(): Readonly<Table<NodeId[]>> {
    return this.#cluster.network.groups;
  }

  get faults(): readonly Fault[] {
    return this.#cluster.network.faults;
  }

  /** Since when no link is cut; null while one is, 0 when none ever was. */
  get wholeSince(): number | null {
    return this.#wholeSince;
  }

  /** The history: every operation in the order of invocation. */
  get operations(): readonly OperationRecord[] {
    return this.#cluster.ledger.operations;
  }

  /** Every time a replica said that it now leads. */
  get leaders(): readonly Leadership[] {
    return this.#cluster.ledger.leaders;
  }

  /** Every decision that was left to a person and has taken effect, in order. */
  get moves(): readonly Move[] {
    return this.#cluster.ledger.moves;
  }

  get counts(): Readonly<Counts> {
    return this.#cluster.ledger.counts;
  }

  node(id: NodeId): Readonly<NodeState> {
    return this.#cluster.slot(id).node;
  }

  /** How many operations were asked of a node, those among them that it takes when it goes on after a pause. */
  asked(id: NodeId): number {
    const { node, backlog } = this.#cluster.slot(id);
    return node.operations + backlog.filter(({ kind }) => kind === 'operation').length;
  }

  /** The decision that a node is waiting for. */
  decision(id: NodeId): OpenDecision | null {
    return openDecisionOf(this.#cluster.slot(id).node);
  }

  view(id: NodeId): ReplicaView {
    return this.setup.protocol.view(this.#cluster.slot(id).node.replica);
  }

  /** The replica as a start would find it on the node's disk, whose memory is gone. */
  diskView(id: NodeId): ReplicaView {
    const { durable, incarnation } = this.node(id);
    const { protocol } = this.setup;
    return protocol.view(protocol.init(configOf(this.setup, id, incarnation + 1), clone(durable)));
  }

  /** The node that leads now: of those that say so and run, the one of the highest term. */
  get leader(): NodeId | null {
    let best: { id: NodeId; term: number } | null = null;
    for (const { node } of this.#cluster.slots) {
      if (!node.up || node.paused) continue;
      const view = this.setup.protocol.view(node.replica);
      if (view.role === 'leader' && (best === null || (view.term ?? 0) > best.term)) {
        best = { id: node.id, term: view.term ?? 0 };
      }
    }
    return best?.id ?? null;
  }

  /** Whether what replicas (or clients) at one node send to another is lost now. */
  isCut(from: NodeId, to: NodeId, traffic: Traffic = 'replicas'): boolean {
    const { network, now } = this.#cluster;
    return network.isCut(this.#cluster.indexOf(from), this.#cluster.indexOf(to), traffic, now);
  }

  quality(from: NodeId, to: NodeId): Quality {
    return this.#cluster.network.quality(this.#cluster.indexOf(from), this.#cluster.indexOf(to));
  }

  /** Messages on their way, by arrival, and then those that wait for a link. */
  flights(): Flight[] {
    return this.#cluster.transport.flights();
  }

  /** Messages that wait for a link, by link and connection. */
  waiting(): Waiting[] {
    return this.#cluster.transport.waiting();
  }

  /** Lets everything happen up to and including the virtual time `until`. */
  advance(until: number): void {
    const cluster = this.#cluster;
    assert(until >= cluster.now, `time would go back from ${cluster.now} to ${until}`);
    for (
      let item = cluster.eventQueue.next(until);
      item !== undefined;
      item = cluster.eventQueue.next(until)
    ) {
      cluster.run(item);
    }
    cluster.now = until;
  }

  /** Lets the next event happen, whenever it is due. False when nothing is left. */
  stepEvent(): boolean {
    const item = this.#cluster.eventQueue.next(Number.MAX_SAFE_INTEGER);
    if (item !== undefined) this.#cluster.run(item);
    return item !== undefined;
  }

  /** Why a command cannot be carried out now, naming the field; null when it can. */
  refuse(command: ClusterCommand): string | null {
    return refuse(this, command);
  }

  /** Carries out a command now. It must not be one that `refuse` refuses. */
  apply(command: ClusterCommand): void {
    const refusal = this.refuse(command);
    assert(refusal === null, `a refused command is applied: ${refusal ?? ''}`);
    const cluster = this.#cluster;
    cluster.observe?.({ kind: 'command', at: cluster.now, command });
    switch (command.kind) {
      case 'operate':
        cluster.deliver(cluster.slot(command.node), { kind: 'operation', request: command.operation });
        return;
      case 'decide':
        cluster.input(cluster.slot(command.node), { kind: 'decide', option: command.option });
        return;
      case 'crash':
        cluster.crash(cluster.slot(command.node), {
          disk: command.disk,
          ...(command.only === undefined ? {} : { only: command.only }),
        });
        return;
      case 'restart':
        cluster.input(cluster.slot(command.node), { kind: 'start' });
        return;
      case 'pause':
        cluster.input(cluster.slot(command.node), {
          kind: 'pause',
          ...(command.only === undefined ? {} : { only: command.only }),
        });
        return;
      case 'resume':
        cluster.resume(cluster.slot(command.node));
        return;
      case 'skew':
        cluster.input(cluster.slot(command.node), {
          kind: 'skew',
          offset: command.offset,
          ...(command.drift === undefined ? {} : { drift: command.drift }),
        });
        return;
      case 'jump':
        cluster.input(cluster.slot(command.node), { kind: 'jump', by: command.by });
        return;
      case 'timeout': {
        const timer = this.setup.protocol.electionTimer ?? '';
        cluster.input(cluster.slot(command.node), { kind: 'timer', owner: 'replica', timer });
        return;
      }
      default:
        cluster.applyToLinks(command, () => this.leader);
        if (cluster.network.isPartitioned) this.#wholeSince = null;
        else this.#wholeSince ??= cluster.now;
    }
  }

  /** The whole world as plain data, sharing nothing with it. */
  save(): WorldState {
    return clone(this.state);
  }

  /** The whole world as plain data, to be looked at before it goes on: its parts are the world's own. */
  get state(): WorldState {
    return { ...this.#cluster.save(), wholeSince: this.#wholeSince };
  }

  /** A digest of the whole world: equal exactly when two folds agree. */
  digest(): string {
    return digest(this.state);
  }

  /**
   * A node as its own student's browser begins with it: nothing in it tells of what others did. `heard`: when it heard
   * from each peer last.
   */
  seat(id: NodeId, heard: Table<number>): SeatMirror {
    const moves = this.moves.filter((move) => move.node === id);
    return packMirror(this.setup, {
      node: this.#cluster.slot(id).node,
      now: this.now,
      heard,
      ledger: {
        operations: this.operations.filter((operation) => operation.node === id),
        ...(moves.length === 0 ? {} : { moves }),
        // Counts and leaders of the whole cluster are nobody's here.
        leaders: [],
        counts: {
          events: 0,
          sent: 0,
          delivered: 0,
          lost: { cut: 0, loss: 0, down: 0, overflow: 0, closed: 0, expired: 0 },
        },
      },
    });
  }

  /** A digest of one node, as the browser that runs it computes its own. */
  nodeDigest(id: NodeId): string {
    return digest(this.#cluster.slot(id).node);
  }
}
