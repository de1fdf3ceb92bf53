import type { Command, Entry } from '../../shared/engine/command.ts';
import type { NodeId, OperationRequest } from '../../shared/sim/operation.ts';
import { kindsByHand } from '../../shared/systems/system.ts';
import type { ClientPayload } from '../../shared/wire/events.ts';
import { newSecret } from '../secrets.ts';
import { readText } from '../stores/read-text.ts';
import type { ClusterHost, ClusterDeps } from './cluster-deps.ts';
import { DecisionGate } from './decision-gate.ts';
import type { Opened } from './opening.ts';
import { Pacer } from './pacer.ts';
import { Ticker } from './ticker.ts';
import type { RequestResult } from './recording/request-result.ts';
import { createRecordingWriter } from './recording/create-recording-writer.ts';
import { OperationNames } from './recording/operation-names.ts';
import { Sequencer } from './recording/sequencer.ts';
import type { Connection, GoneReason, PersonId } from './seats/audience.ts';
import { Bots } from './seats/bots.ts';
import { Feeds } from './seats/feeds.ts';
import { Presence } from './seats/presence.ts';
import { Seats, type Sitting } from './seats/seats.ts';
import { Showing } from './showing.ts';
import { RecordingSubscribers } from './recording-subscribers.ts';

/** Commands that may wait for the next frame: there can be thousands of them a second. */
const UNHURRIED: ReadonlySet<Command['kind']> = new Set(['operate', 'seat', 'presence', 'horizon']);

/**
 * One live cluster: its run and its recording, the browsers at its nodes, and whoever looks on. It knows no names,
 * tokens or codes; those are the classroom's.
 */
export class Cluster {
  /** Names this life of the server: input counts of another life mean nothing here. */
  readonly run = newSecret(16);
  readonly sequencer: Sequencer;
  readonly bots: Bots;
  /** Null unless decisions are made by hand. */
  readonly decisions: DecisionGate | null;
  readonly showing: Showing;
  readonly seats: Seats;
  readonly presence: Presence;
  readonly subscribers: RecordingSubscribers;
  readonly #deps: ClusterDeps;
  readonly #host: ClusterHost;
  readonly #pacer: Pacer;
  readonly #feeds: Feeds;
  readonly #operationNames: OperationNames;
  readonly #ticker: Ticker;

  constructor(opened: Opened, deps: ClusterDeps, host: ClusterHost) {
    this.#deps = deps;
    this.#host = host;
    const { clock, settings, store } = deps;
    const { simulation } = opened;
    const writer = createRecordingWriter(opened, deps, {
      computedMs: () => this.#pacer.computedMs,
      onBroken: (error) => this.sequencer.stop(error.message, true),
    });
    this.sequencer = new Sequencer({
      simulation,
      writer,
      requestIds: opened.requestIds,
      clock,
      listener: {
        betweenBatches: () => this.#pacer.pass(),
        applied: (entries) => {
          writer.applied(entries);
          this.#applied(entries);
        },
        healthChanged: (health) => host.healthChanged(health),
      },
    });
    this.decisions =
      kindsByHand(simulation.plan.knobs).length > 0
        ? new DecisionGate(simulation, () => host.decisionLimitMs())
        : null;
    this.#pacer = new Pacer(this.sequencer, clock, this.decisions);
    this.bots = new Bots(this.sequencer, clock);
    this.subscribers = new RecordingSubscribers(simulation, this.run, clock);
    this.#feeds = new Feeds({
      simulation,
      run: this.run,
      heard: opened.heard,
      clock,
      summaryOf: (person, node) => host.summaryOf(person, node),
    });
    this.presence = new Presence(simulation, clock, settings, opened.stopped, (command, ref) => {
      this.sequencer.submit(command, { ref, durable: false }).catch(() => undefined);
    });
    const read = () => readText(store, this.id);
    this.#operationNames = new OperationNames(simulation, read);
    this.seats = new Seats(this.#feeds, this.presence, clock);
    this.showing = new Showing(simulation, this.seats, this.subscribers, clock, read);
    this.#ticker = new Ticker(clock, settings.idleAfterMs, {
      isAttended: () => host.isAttended(),
      run: (on) => this.#pacer.run(on),
      tick: (count) => this.#tick(count),
    });
  }

  /** False when the class gives students as long as they like, for cards as for decisions. */
  get hasTimeLimit(): boolean {
    return this.#host.decisionLimitMs() !== null;
  }

  /** The id of its recording. */
  get id(): string {
    return this.sequencer.simulation.header.id;
  }

  get ended(): boolean {
    return this.sequencer.simulation.class.ended;
  }

  /** How many nodes it has. */
  get size(): number {
    return this.sequencer.simulation.header.nodes.length;
  }

  /** Whether every node has its student. */
  get full(): boolean {
    const { seats } = this.sequencer.simulation.class;
    return this.sequencer.simulation.header.nodes.every((node) => seats[node]?.by === 'student');
  }

  get connected(): number {
    return this.seats.connected + this.subscribers.size;
  }

  /** How long nobody has been here, real milliseconds. */
  get idleMs(): number {
    return this.#ticker.idleMs;
  }

  /** Lets time pass up to a moment, virtual milliseconds, and no further; null: on and on. */
  passUntil(limit: number | null, onLimit: () => void = () => undefined): void {
    this.#pacer.setLimit(limit, onLimit);
  }

  /** Somebody comes: time goes on. */
  wake(): void {
    this.#ticker.wake();
  }

  watch(connection: Connection, role: 'instructor' | 'screen'): void {
    this.subscribers.attach(connection, role);
    this.showing.greetSubscriber(connection);
    this.#ticker.wake();
  }

  detach(connection: Connection, person: PersonId | null): void {
    this.#ticker.seen();
    if (person !== null) this.seats.detach(person, connection);
    this.subscribers.detach(connection);
  }

  submit(command: Command, ref: string, durable: boolean): Promise<RequestResult<{ seq: number }>> {
    return this.sequencer.submit(command, { ref, durable });
  }

  /** Asks an operation for a student. `id`: the one it became; null when it was recorded too long ago to tell. */
  async operate(
    node: NodeId,
    ref: string,
    request: OperationRequest,
  ): Promise<RequestResult<{ id: string | null }>> {
    const answer = await this.submit({ kind: 'operate', node, operation: request }, ref, false);
    return answer.ok ? { ok: true, id: await this.#operationNames.find(ref) } : answer;
  }

  /** Compares somebody's node with ours. */
  report(person: PersonId, node: NodeId, { inputs, digest }: ClientPayload<'digest'>): boolean {
    const agrees = this.seats.report(person, inputs, digest);
    if (!agrees) {
      this.#deps.gauge.disagreed();
      const facts = { recording: this.id, node, inputs };
      this.#deps.log.warn(facts, "a browser's node state differs from the server's");
    }
    return agrees;
  }

  async step(by: 'event' | 'frame'): Promise<number> {
    const now = await this.#pacer.step(by);
    this.#feeds.flushAll();
    this.subscribers.tick(this.#deps.clock.now());
    return now;
  }

  sendAllAway(reason: GoneReason, retryAfterMs: () => number | undefined): void {
    this.seats.notify(({ connection }) => connection.sendAway(reason, retryAfterMs()));
    this.subscribers.notifyAll((connection) => connection.sendAway(reason, retryAfterMs()));
  }

  /** Lets go of everybody's browser, without a word: they go on elsewhere. */
  release(): Sitting[] {
    this.showing.end();
    return this.seats.release();
  }

  /** Writes down everything and lets go of the recording. */
  async close(): Promise<void> {
    this.#ticker.stop();
    this.presence.close();
    this.#feeds.close();
    await this.sequencer.close();
  }

  #applied(entries: readonly Entry[]): void {
    this.#deps.gauge.recorded(entries.length);
    this.#operationNames.applied(entries);
    for (const { command, ref } of entries) {
      this.presence.applied(command, ref);
      if (command.kind === 'decide' || command.kind === 'seat') this.decisions?.clearMisses(command.node);
    }
    this.subscribers.applied(
      entries,
      entries.some(({ command }) => !UNHURRIED.has(command.kind)),
    );
    this.#host.applied(entries);
    const { held, ended } = this.sequencer.simulation.class;
    if (!held) this.showing.end();
    if (ended) this.#host.ended();
  }

  #tick(count: number): void {
    const now = this.#deps.clock.now();
    const { simulation, health } = this.sequencer;
    this.decisions?.tick(now, !simulation.class.held && health.kind === 'well');
    this.#pacer.tick();
    this.bots.tick();
    this.#feeds.flush();
    if (count % 2 === 0) this.subscribers.tick(now);
    this.#host.ticked(now);
  }
}
