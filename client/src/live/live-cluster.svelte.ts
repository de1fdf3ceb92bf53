import { assess, type Situation } from '../../../shared/analysis/situation.ts';
import type { Entry } from '../../../shared/engine/command.ts';
import type { Simulation, World } from '../../../shared/engine/api.ts';
import { missingEngine } from '../../../shared/engine/engines.ts';
import type { NodeInput } from '../../../shared/sim/node.ts';
import type { NodeId } from '../../../shared/sim/operation.ts';
import type { TimelineEvent } from '../../../shared/sim/timeline.ts';
import type { ServerPayload } from '../../../shared/wire/events.ts';
import type { BotLoad, Person } from '../../../shared/wire/watch.ts';
import { networkViewOf, type NetworkView } from '../diagrams/stage/cluster/network-view.ts';
import { InFlight } from '../diagrams/stage/cluster/in-flight.ts';
import type { Connection } from '../net/connection.ts';
import { loadEngine } from '../net/engine-for.ts';
import { everyFrame, UPDATE_EVERY_MS, WORK_MS } from '../ui/frames.ts';
import { follow, lagOf, type Following } from './follow.ts';
import { LiveSimulation } from './live-simulation.ts';
import { pastViewOf, type PastView } from './past-view.ts';

/** A recording whose engine is still being loaded, with what was recorded since, and the moment that all look at. */
type Arriving = { payload: ServerPayload<'recording'>; scene: ServerPayload<'scene'> | null };

/** Somebody who wants to see everything that happens in a class while it happens. */
interface RunListener {
  /** From here on everything is told; what came before was not. */
  start(world: World): void;
  observe(event: TimelineEvent): void;
  takeInput(node: NodeId, input: NodeInput): void;
  /** Some time has passed. */
  passed(): void;
}

/** The page around a watch, as far as the watch needs it. */
interface LiveClusterHost {
  /** Asks the server for the recording anew, by connecting again. */
  readonly resync: () => void;
  readonly listener?: RunListener;
  /** Real milliseconds. */
  readonly clock?: () => number;
}

/** A view further behind than this asks anew rather than folding all it missed. Real milliseconds. */
const LAG_MAX_MS = 4000;
/** A view this close is a live one again. */
const LAG_LIVE_MS = 700;
/** It never asks more often than this: a server that sends wrong recordings must not be flooded. */
const RESYNC_EVERY_MS = 8000;
/** The situation looks at every replica's data, so it is judged less often than pictures are drawn. */
const SITUATION_EVERY_MS = 250;

/**
 * A classroom watched live: the recording folded in this browser up to the server's clock. Feed it with a
 * connection (`listen`); everything reactive changes at most ten times a second.
 */
export class LiveCluster {
  /** The run so far; null until the recording has come. It advances in place: read `now` to follow it. */
  simulation: Simulation | null = $state.raw(null);
  /** Virtual time reached. */
  now = $state(0);
  networkView: NetworkView | null = $state.raw(null);
  situation: Situation | null = $state.raw(null);
  /** Every entry since the recording that this browser was given, oldest first. */
  entries: readonly Entry[] = $state.raw([]);
  /** The view is still folding what it missed. */
  catchingUp = $state(true);
  /** Why nothing can be shown; null as long as all is well. */
  failure: string | null = $state(null);

  people: readonly Person[] = $state.raw([]);
  namesShown = $state(false);
  /** How well students' browsers take part. */
  readiness: ServerPayload<'readiness'> = $state.raw({ slow: [], polls: [], forgets: [], blocked: 0 });
  bots: BotLoad = $state('off');
  joinUrls: readonly string[] = $state.raw([]);
  problem: string | null = $state(null);
  names: Readonly<Record<NodeId, string>> = $state.raw({});
  instructorHere = $state(true);
  /** The moment of the past that everybody looks at; null: the present. */
  pastView: PastView | null = $state.raw(null);

  /** Messages in flight, for the picture. Not reactive: the canvas reads it every frame. */
  readonly inFlight = new InFlight();

  readonly #host: LiveClusterHost;
  #live: LiveSimulation | null = null;
  #arriving: Arriving | null = null;
  #shown = 0;
  #lastTick: number | null = null;
  #lastUpdate = -Infinity;
  #lastSituation = -Infinity;
  #lastResync = -Infinity;
  #entriesKnown = -1;

  constructor(host: LiveClusterHost) {
    this.#host = host;
  }

  /** Virtual time shown, with fractions. Not reactive: what moves reads it every frame. */
  get shown(): number {
    return this.#shown;
  }

  /** Takes everything that a connection says. Returns the function that ends it. */
  listen(connection: Connection): () => void {
    const ends = [
      connection.on('recording', (payload) => this.takeRecording(payload)),
      this.follow(connection),
    ];
    return () => ends.forEach((end) => end());
  }

  /** Takes what a connection says of the recording that this watch has been given. Returns the function that ends it. */
  follow(connection: Connection): () => void {
    const ends = [
      connection.on('entries', (payload) => this.takeEntries(payload)),
      connection.on('clock', (payload) => this.takeClock(payload)),
      connection.on('people', (payload) => this.takePeople(payload)),
      connection.on('readiness', (payload) => (this.readiness = payload)),
      connection.on('names', (payload) => this.takeNames(payload)),
      connection.on('scene', (payload) => this.takePastView(payload)),
    ];
    return () => ends.forEach((end) => end());
  }

  /** Follows the clock, frame by frame. Returns the function that ends it. */
  start(): () => void {
    return everyFrame((realNow) => this.tick(realNow));
  }

  takeRecording(payload: ServerPayload<'recording'>): void {
    const arriving: Arriving | null =
      missingEngine(payload.header) === null ? null : { payload, scene: null };
    this.#arriving = arriving;
    if (arriving === null) {
      this.#start(payload);
      return;
    }
    this.#live = null;
    loadEngine(payload.header).then(
      () => this.#arrive(arriving),
      (error: unknown) => {
        if (this.#arriving === arriving)
          this.failure = error instanceof Error ? error.message : String(error);
      },
    );
  }

  #arrive(arriving: Arriving): void {
    // A newer recording came while the engine was loaded: this one is worth nothing.
    if (this.#arriving !== arriving) return;
    this.#arriving = null;
    this.#start(arriving.payload);
    if (arriving.scene !== null) this.takePastView(arriving.scene);
  }

  #start(payload: ServerPayload<'recording'>): void {
    try {
      this.#live = new LiveSimulation(payload);
    } catch (error) {
      this.failure = error instanceof Error ? error.message : String(error);
      return;
    }
    this.failure = null;
    this.pastView = null;
    // Another cluster, or the next act: nothing of the one before may be taken for it.
    if (this.simulation?.header.id !== payload.header.id) {
      this.situation = null;
      this.inFlight.clear();
    }
    this.simulation = this.#live.simulation;
    this.#shown = this.simulation.now;
    this.networkView = null;
    this.catchingUp = true;
    this.#entriesKnown = -1;
    this.#lastUpdate = this.#lastSituation = -Infinity;
  }

  takeEntries({ entries }: ServerPayload<'entries'>): void {
    if (this.#arriving !== null) {
      const { payload } = this.#arriving;
      this.#arriving.payload = { ...payload, entries: [...payload.entries, ...entries] };
      return;
    }
    if (this.#live !== null && !this.#live.add(entries)) this.#resync();
  }

  takeClock({ now, digest }: ServerPayload<'clock'>): void {
    if (this.#arriving !== null) this.#arriving.payload = { ...this.#arriving.payload, now };
    this.#live?.allow(now, digest);
  }

  takePeople({ people, namesShown, bots, joinUrls, trouble: problem }: ServerPayload<'people'>): void {
    this.people = people;
    this.namesShown = namesShown;
    this.bots = bots;
    this.joinUrls = joinUrls;
    this.problem = problem;
  }

  takeNames({ names, joinUrls, instructorHere }: ServerPayload<'names'>): void {
    this.names = names;
    this.joinUrls = joinUrls;
    this.instructorHere = instructorHere;
  }

  takePastView(payload: ServerPayload<'scene'>): void {
    if (this.#arriving !== null) {
      this.#arriving.scene = payload;
      return;
    }
    const header = this.#live?.simulation.header;
    this.pastView = header === undefined ? null : pastViewOf(header, payload);
  }

  /** One frame. Called by `start`; tests call it with times of their own. */
  tick(realNow: number): void {
    const elapsed = Math.min(250, realNow - (this.#lastTick ?? realNow));
    this.#lastTick = realNow;
    const live = this.#live;
    if (live === null || this.failure !== null) return;
    const lag = lagOf(this.#following(live));
    // Somebody was away: the server's state of now costs less than folding all that was missed.
    if (!this.catchingUp && lag > LAG_MAX_MS) this.#resync();
    this.#setCatchingUp(live, this.catchingUp ? lag > LAG_LIVE_MS : lag > LAG_MAX_MS);
    try {
      this.#advance(live, elapsed);
    } catch (error) {
      // A fold that breaks a rule of its own is worth nothing any more; the server's may still be right.
      this.#live = null;
      this.failure = error instanceof Error ? error.message : String(error);
      this.#resync();
      return;
    }
    if (live.disagrees) this.#resync();
    this.#publish(live, realNow);
  }

  #advance(live: LiveSimulation, elapsed: number): void {
    const clock = this.#host.clock ?? (() => performance.now());
    const deadline = clock() + WORK_MS;
    const following = this.#following(live);
    const target = this.catchingUp
      ? live.ceiling
      : Math.max(follow(following, elapsed), live.commandDue(following));
    const isDone = live.advance(Math.floor(target), () => clock() > deadline);
    this.#shown = isDone ? target : live.simulation.now;
    if (!this.catchingUp) this.inFlight.advance(this.#shown, following.pace);
  }

  #setCatchingUp(live: LiveSimulation, catchingUp: boolean): void {
    if (catchingUp === this.catchingUp) return;
    this.catchingUp = catchingUp;
    const { world } = live.simulation;
    // Nobody wants to see an hour's messages at once.
    world.observe = catchingUp ? null : this.#observe;
    world.onInput = catchingUp ? null : (node, { input }) => this.#host.listener?.takeInput(node, input);
    if (catchingUp) return;
    this.inFlight.reset(world, this.#following(live).pace);
    this.#host.listener?.start(world);
  }

  readonly #observe = (event: TimelineEvent): void => {
    this.inFlight.observe(event);
    this.#host.listener?.observe(event);
  };

  #following(live: LiveSimulation): Following {
    const { pacePerMille, held } = live.simulation.class;
    return { shown: this.#shown, ceiling: live.ceiling, pace: pacePerMille / 1000, paused: held };
  }

  #publish(live: LiveSimulation, realNow: number): void {
    const { simulation, entries } = live;
    const hasChanged = simulation.seq !== this.#entriesKnown;
    if (!hasChanged && realNow - this.#lastUpdate < UPDATE_EVERY_MS) return;
    this.#lastUpdate = realNow;
    if (!this.catchingUp) this.#host.listener?.passed();
    this.now = simulation.now;
    this.networkView = networkViewOf(simulation, this.networkView);
    if (entries.length !== this.entries.length || entries.at(-1) !== this.entries.at(-1))
      this.entries = [...entries];
    if (hasChanged || realNow - this.#lastSituation >= SITUATION_EVERY_MS) {
      this.#lastSituation = realNow;
      this.situation = assess(simulation);
    }
    this.#entriesKnown = simulation.seq;
  }

  #resync(): void {
    const now = this.#lastTick ?? 0;
    if (now - this.#lastResync < RESYNC_EVERY_MS) return;
    this.#lastResync = now;
    this.#host.resync();
  }
}
