import type { Simulation } from '../../engine/api.ts';
import { isClassCommand, type Entry } from '../../engine/command.ts';
import { createSimulation } from '../../engine/engines.ts';
import type { Recording } from '../../recording/recording.ts';
import { Replay } from '../../recording/replay.ts';
import type { NodeId, OperationRequest } from '../../sim/operation.ts';
import { isRequest, playScript } from '../control/script.ts';
import { hubsIn } from '../hubs.ts';
import { CopyHistory } from './copy-history.ts';
import { sampleOf } from './draw.ts';
import { MessageLog } from './message-log.ts';
import { networkOf } from './network-state.ts';
import type { NetworkState } from './observations.ts';
import { RequestTracer } from './request-tracer.ts';

/* All times are virtual milliseconds. */

/** How closely a change of a copy is dated. */
const LOOK_EVERY_MS = 50;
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
  readonly #requestCount: number;
  /** The last entry that has been played. */
  #seq: number;
  #nextLookAt: number;

  /** Without `keys`, it watches those of all requests. */
  constructor(round: RoundSoFar, keys?: ReadonlySet<string>) {
    const { recording, from } = round;
    const steps = stepsOf(round);
    const start = steps[0]?.at ?? from;
    const simulation =
      start <= 0 ? createSimulation(recording.header) : new Replay(recording).seek(start - 1, Infinity);
    this.simulation = simulation;
    this.since = this.#nextLookAt = simulation.now;
    this.#seq = simulation.seq;
    this.#requestCount = steps.filter(isRequest).length;
    this.networks = [networkOf(simulation)];
    this.log = new MessageLog(simulation);
    this.tracer = new RequestTracer(simulation, (id, flight) => this.log.add(id, flight));
    const watched = keys ?? keysIn(steps);
    this.keys = watched;
    this.copies = new CopyHistory(simulation, nodesToWatch(simulation, steps, watched));
    simulation.world.observe = (event) => {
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
    const lastLookAt = settled - ((settled - this.since) % LOOK_EVERY_MS);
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
    const times = new Set([...commandTimes, end]);
    // What a request finds must not be dated after it.
    if (simulation.world.nodes.length <= EXACT_NODES_MAX)
      for (const { at } of steps.filter(isRequest)) times.add(at - 1);
    for (; this.#nextLookAt <= end; this.#nextLookAt += LOOK_EVERY_MS) times.add(this.#nextLookAt);
    const sample = (): void => {
      this.copies.look();
      if (commandTimes.has(simulation.now)) this.networks.push(networkOf(simulation));
    };
    const sampling = { times: [...times].sort((a, b) => a - b), sample };
    playScript({ simulation, steps, end }, { control: null, sampling });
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
