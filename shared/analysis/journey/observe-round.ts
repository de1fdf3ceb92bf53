import type { Simulation } from '#shared/engine/api.ts';
import { isClassCommand, type Entry } from '#shared/engine/command.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import type { Recording } from '#shared/recording/recording.ts';
import { Replay } from '#shared/recording/replay.ts';
import type { NodeId, OperationRequest } from '#shared/sim/operation.ts';
import { isRequest, playScript } from '../control/script.ts';
import { hubsIn } from '../hubs.ts';
import { CopyHistory } from './copy-history.ts';
import { sampleOf } from './draw.ts';
import { MessageLog } from './message-log.ts';
import { networkOf } from './network-state.ts';
import type { NetworkState } from './observations.ts';
import { RequestTracer } from './request-tracer.ts';
import { keysWithRepeats, TaggedTwin } from './tagged-twin.ts';

/* All times are virtual milliseconds. */

/** How closely a change of a copy is dated: about as long as a message takes on a healthy link. */
const LOOK_EVERY_MS = 5;
/** A hall's many copies are too expensive for that. */
const HALL_LOOK_EVERY_MS = 50;
const HALL_NODES_MIN = 40;
/** A larger cluster has too many requests to look before each. */
const EXACT_NODES_MAX = 12;
/** Long enough for the slowest system to catch up after the last command. */
const TAIL_MS = 120_000;

/** A round's entries from `from` on, as far as `now`. */
export type RoundSoFar = { readonly recording: Recording; readonly from: number; readonly now: number };

/**
 * Replays a round, and notes its requests' messages, its keys' copies and the network. What it notes about a key is the
 * same whichever other keys it watches, and in however many parts it plays.
 */
export class RoundObserver {
  readonly simulation: Simulation;
  /** When the replay starts: just before the round's first request or fault. */
  readonly since: number;
  readonly keys: ReadonlySet<string>;
  readonly copies: CopyHistory;
  readonly tracer: RequestTracer;
  readonly networks: NetworkState[];
  readonly log: MessageLog;
  /** Null unless a watched key's values repeat. */
  readonly #twin: TaggedTwin | null;
  readonly #requestCount: number;
  readonly #lookEveryMs: number;
  /** The last entry that has been played. */
  #seq: number;
  #nextLookAt: number;
  /** Since the last look, a node has stopped by itself, as etcd does when it finds that it has lost its log. */
  #hasHalted = false;

  /** Without `keys`, it watches those of all requests. */
  constructor(round: RoundSoFar, keys?: ReadonlySet<string>) {
    const { recording, from } = round;
    const steps = stepsOf(round);
    const start = steps[0]?.at ?? from;
    const simulation =
      start <= 0 ? createSimulation(recording.header) : new Replay(recording).seek(start - 1, Infinity);
    this.simulation = simulation;
    this.since = this.#nextLookAt = simulation.now;
    this.#lookEveryMs = simulation.world.nodes.length < HALL_NODES_MIN ? LOOK_EVERY_MS : HALL_LOOK_EVERY_MS;
    this.#seq = simulation.seq;
    this.#requestCount = steps.filter(isRequest).length;
    this.networks = [networkOf(simulation)];
    const watched = keys ?? keysIn(steps);
    this.keys = watched;
    const repeating = keysWithRepeats(simulation, steps);
    const twin = [...repeating].some((key) => watched.has(key))
      ? new TaggedTwin(simulation, repeating)
      : null;
    this.#twin = twin;
    this.log = new MessageLog(simulation);
    const isOtherWrite = (id: string): boolean => twin?.isSendingOtherWrite(id) ?? false;
    this.tracer = new RequestTracer(simulation, {
      onMessage: (id, flight) => this.log.add(id, flight, isOtherWrite(id)),
      isOtherWrite,
    });
    this.copies = new CopyHistory(simulation, nodesToWatch(simulation, steps, watched), twin);
    simulation.world.observe = (event) => {
      twin?.observe(event);
      this.#hasHalted ||= event.kind === 'mark' && event.mark.name === 'halt';
      if (event.kind === 'invoked' && keysOf(event.operation).some((key) => watched.has(key)))
        this.log.follow(event.operation);
      this.tracer.observe(event);
      this.copies.observe(event);
      this.log.observe(event);
    };
  }

  /** Whether it can go on to a later state of its round. A further request needs copies that it has not watched. */
  canContinue(round: RoundSoFar): boolean {
    return this.simulation.now <= round.now && stepsOf(round).filter(isRequest).length === this.#requestCount;
  }

  /** Plays the part of an unfinished round that no later entry can change. */
  playAhead(round: RoundSoFar): void {
    const settled = endOf(round) - 1;
    const lastLookAt = settled - ((settled - this.since) % this.#lookEveryMs);
    if (lastLookAt > this.simulation.now) this.#play(round, lastLookAt);
  }

  /** Plays the rest of the round. Call it once. */
  finish(round: RoundSoFar): void {
    this.#play(round, Math.max(this.simulation.now, endOf(round)));
  }

  #play(round: RoundSoFar, end: number): void {
    const { simulation } = this;
    const steps = stepsOf(round).filter(({ seq, at }) => seq > this.#seq && at <= end);
    const commandTimes = new Set(steps.filter((step) => !isRequest(step)).map(({ at }) => at));
    // What a request finds must not be dated after it.
    const isSmall = simulation.world.nodes.length <= EXACT_NODES_MAX;
    const beforeRequests = isSmall ? steps.filter(isRequest).map(({ at }) => at - 1) : [];
    const times = new Set([...commandTimes, ...beforeRequests, end]);
    for (; this.#nextLookAt <= end; this.#nextLookAt += this.#lookEveryMs) times.add(this.#nextLookAt);
    let played = 0;
    for (const at of [...times].filter((time) => time >= simulation.now).sort((a, b) => a - b)) {
      const first = played;
      while ((steps[played]?.at ?? Infinity) <= at) played++;
      const due = steps.slice(first, played);
      this.#twin?.play(due, at);
      playScript({ simulation, steps: due, end: at }, { control: null });
      this.copies.look();
      if (commandTimes.has(at) || this.#hasHalted) this.networks.push(networkOf(simulation));
      this.#hasHalted = false;
    }
    this.#seq = steps.at(-1)?.seq ?? this.#seq;
  }
}

/** A transfer has two. */
export function keysOf({ key, to = key }: Pick<OperationRequest, 'key' | 'to'>): string[] {
  return to === key ? [key] : [key, to];
}

function stepsOf({ recording, from, now }: RoundSoFar): Entry[] {
  return recording.entries.filter(({ at, command }) => at >= from && at <= now && !isClassCommand(command));
}

function endOf(round: RoundSoFar): number {
  return Math.min(round.now, (stepsOf(round).at(-1)?.at ?? round.from) + TAIL_MS);
}

function keysIn(steps: readonly Entry[]): Set<string> {
  return new Set(
    steps.flatMap(({ command }) => (command.kind === 'operate' ? keysOf(command.operation) : [])),
  );
}

/** By key. In a hall, only the hubs, the key's clients and a sample: every other node just follows its hub. */
function nodesToWatch(
  simulation: Simulation,
  steps: readonly Entry[],
  keys: ReadonlySet<string>,
): Map<string, readonly NodeId[]> {
  const { world } = simulation;
  const hubs = hubsIn(simulation);
  if (hubs === null) return new Map([...keys].map((key) => [key, world.nodes]));
  const always = [...hubs.nodes, ...sampleOf(world)];
  const watched = new Map([...keys].map((key) => [key, new Set(always)]));
  for (const { command } of steps)
    if (command.kind === 'operate') watched.get(command.operation.key)?.add(command.node);
  return new Map([...watched].map(([key, nodes]) => [key, [...nodes]]));
}
