import { assess, type ClusterStatus } from '../../../shared/analysis/situation.ts';
import type { Command, Entry } from '../../../shared/engine/command.ts';
import type { Simulation, World } from '../../../shared/engine/api.ts';
import { missingEngine } from '../../../shared/engine/engines.ts';
import { Trace } from '../../../shared/scene/story/trace.ts';
import type { NodeInput } from '../../../shared/sim/node.ts';
import type { NodeId } from '../../../shared/sim/operation.ts';
import type { TimelineEvent } from '../../../shared/sim/timeline.ts';
import type { ServerPayload } from '../../../shared/wire/events.ts';
import type { BotLoad, Person } from '../../../shared/wire/watch.ts';
import { isClassSized } from '../../../shared/round/class-size.ts';
import { networkViewOf, type NetworkView } from '../diagrams/status/network-view.ts';
import type { Connection } from '../net/connection.ts';
import { loadEngine } from '../net/load-engine.ts';
import { everyFrame, UPDATE_EVERY_MS, WORK_MS } from '../ui/frames.ts';
import { nextShownTime, lagOf, type PlaybackState } from './playback.ts';
import { LiveNarrative } from './live-narrative.svelte.ts';
import { LiveSimulation } from './live-simulation.ts';
import { pastViewOf, type PastView } from './past-view.ts';

/** A recording whose engine is still loading, with the entries and the past view received in the meantime. */
type PendingRecording = { payload: ServerPayload<'recording'>; scene: ServerPayload<'scene'> | null };

/** Observes a run's events as they happen. */
interface RunListener {
  /** Called when the view has caught up. Events before this point are not reported. */
  start(world: World): void;
  observe(event: TimelineEvent): void;
  takeInput(node: NodeId, input: NodeInput): void;
  /** Called after each published update. */
  onUpdate(): void;
}

interface LiveClusterHost {
  /** Reconnects, so that the server sends the recording again. */
  readonly resync: () => void;
  readonly listener?: RunListener;
  /** Real milliseconds. */
  readonly clock?: () => number;
}

/** A view that lags by more than this resyncs instead of replaying what it missed. Real milliseconds. */
const LAG_MAX_MS = 4000;
/** Catching up ends when the lag falls to this. */
const LAG_LIVE_MS = 700;
/** Limits resyncs, so that a server that sends bad recordings is not flooded. */
const RESYNC_EVERY_MS = 8000;
/** Assessing the situation reads every replica's data, so it runs less often than the view updates. */
const SITUATION_EVERY_MS = 250;
/**
 * A cluster of more than `nodes` takes dozens of requests and sends 100,000 messages a second. Its requests wait for the
 * next assessment, and its links and narrative update every `detailEveryMs`. Assessments are `restFactor` times their
 * cost apart, with the drawing that follows them, but at most `restMaxMs`.
 */
const LARGE = { nodes: 60, detailEveryMs: 700, restFactor: 12, restMaxMs: 900, shopRestMaxMs: 4000 };
const ROUTINE_COMMANDS: ReadonlySet<Command['kind']> = new Set(['operate', 'seat', 'presence', 'horizon']);

/**
 * Replays a cluster's recording in this browser, up to the server's clock. Feed it with `listen`. Reactive fields
 * update ten times a second, and immediately when an entry is applied.
 */
export class LiveCluster {
  /** Null until the recording arrives. It is mutated in place, so read `now` to react to changes. */
  simulation: Simulation | null = $state.raw(null);
  /** Virtual time reached. */
  now = $state(0);
  networkView: NetworkView | null = $state.raw(null);
  situation: ClusterStatus | null = $state.raw(null);
  narrative = $state.raw(new LiveNarrative());
  /** Every entry since the state that this browser started from, oldest first. */
  entries: readonly Entry[] = $state.raw([]);
  /** True while the view is replaying what it missed. */
  catchingUp = $state(true);
  /** The error that prevents showing the cluster, if any. */
  failure: string | null = $state(null);

  people: readonly Person[] = $state.raw([]);
  namesShown = $state(false);
  /** Connection and storage problems of students' browsers. */
  readiness: ServerPayload<'readiness'> = $state.raw({ slow: [], polls: [], forgets: [], blocked: 0 });
  bots: BotLoad = $state('off');
  joinUrls: readonly string[] = $state.raw([]);
  problem: string | null = $state(null);
  names: Readonly<Record<NodeId, string>> = $state.raw({});
  instructorHere = $state(true);
  /** The past moment that everybody is being shown; null for the present. */
  pastView: PastView | null = $state.raw(null);

  /** The run's recent messages, for the picture. Null while catching up, and for the canvas, which draws none. */
  trace: Trace | null = $state.raw(null);

  readonly #host: LiveClusterHost;
  readonly #clock: () => number;
  #live: LiveSimulation | null = null;
  #pending: PendingRecording | null = null;
  #shown = 0;
  #lastTick: number | null = null;
  #lastUpdate = -Infinity;
  #lastSituation = -Infinity;
  #lastDetail = -Infinity;
  #situationCostMs = 0;
  #isListenerNeeded = false;
  /** The host's listener, while it is being told of events. */
  #listener: RunListener | undefined;
  #lastResync = -Infinity;
  #publishedSeq = -1;

  constructor(host: LiveClusterHost) {
    this.#host = host;
    this.#clock = host.clock ?? (() => performance.now());
  }

  /** The fractional virtual time on screen. Not reactive: animations read it every frame. */
  get shown(): number {
    return this.#shown;
  }

  /** Subscribes to `recording` and to the events of `follow`. Returns a function that unsubscribes. */
  listen(connection: Connection): () => void {
    const stops = [
      connection.on('recording', (payload) => this.takeRecording(payload)),
      this.follow(connection),
    ];
    return () => stops.forEach((stop) => stop());
  }

  /** Subscribes to updates of the current recording only. Returns a function that unsubscribes. */
  follow(connection: Connection): () => void {
    const stops = [
      connection.on('entries', (payload) => this.takeEntries(payload)),
      connection.on('clock', (payload) => this.takeClock(payload)),
      connection.on('people', (payload) => this.takePeople(payload)),
      connection.on('readiness', (payload) => (this.readiness = payload)),
      connection.on('names', (payload) => this.takeNames(payload)),
      connection.on('scene', (payload) => this.takePastView(payload)),
    ];
    return () => stops.forEach((stop) => stop());
  }

  /** Advances on every animation frame. Returns a function that stops it. */
  start(): () => void {
    return everyFrame((realNow) => this.tick(realNow));
  }

  /** A large cluster reports to the listener only from this call until the returned function is called. */
  requireListener(): () => void {
    this.#isListenerNeeded = true;
    this.#updateListener();
    return () => {
      this.#isListenerNeeded = false;
      this.#updateListener();
    };
  }

  takeRecording(payload: ServerPayload<'recording'>): void {
    const pending: PendingRecording | null =
      missingEngine(payload.header) === null ? null : { payload, scene: null };
    this.#pending = pending;
    if (pending === null) {
      this.#start(payload);
      return;
    }
    this.#live = null;
    loadEngine(payload.header).then(
      () => this.#onEngineLoaded(pending),
      (error: unknown) => {
        if (this.#pending === pending) this.failure = error instanceof Error ? error.message : String(error);
      },
    );
  }

  #onEngineLoaded(pending: PendingRecording): void {
    // A newer recording arrived while the engine was loading.
    if (this.#pending !== pending) return;
    this.#pending = null;
    this.#start(pending.payload);
    if (pending.scene !== null) this.takePastView(pending.scene);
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
    // A different cluster or act must not show the previous one's state.
    if (this.simulation?.header.id !== payload.header.id) {
      this.situation = null;
      this.narrative = new LiveNarrative();
    }
    this.trace = null;
    this.#listener = undefined;
    this.simulation = this.#live.simulation;
    this.#shown = this.simulation.now;
    this.networkView = null;
    this.catchingUp = true;
    this.#publishedSeq = -1;
    this.#lastUpdate = this.#lastSituation = this.#lastDetail = -Infinity;
  }

  takeEntries({ entries }: ServerPayload<'entries'>): void {
    if (this.#pending !== null) {
      const { payload } = this.#pending;
      this.#pending.payload = { ...payload, entries: [...payload.entries, ...entries] };
      return;
    }
    if (this.#live !== null && !this.#live.add(entries)) this.#resync();
  }

  takeClock({ now, digest }: ServerPayload<'clock'>): void {
    if (this.#pending !== null) this.#pending.payload = { ...this.#pending.payload, now };
    this.#live?.raiseCeiling(now, digest);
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
    if (this.#pending !== null) {
      this.#pending.scene = payload;
      return;
    }
    const header = this.#live?.simulation.header;
    this.pastView = header === undefined ? null : pastViewOf(header, payload);
  }

  /** Advances by one frame. Public so that tests can supply the time. */
  tick(realNow: number): void {
    const elapsed = Math.min(250, realNow - (this.#lastTick ?? realNow));
    this.#lastTick = realNow;
    const live = this.#live;
    if (live === null || this.failure !== null) return;
    const lag = lagOf(this.#playback(live));
    // Fetching the server's current state is cheaper than replaying a long absence.
    if (!this.catchingUp && lag > LAG_MAX_MS) this.#resync();
    this.#setCatchingUp(live, this.catchingUp ? lag > LAG_LIVE_MS : lag > LAG_MAX_MS);
    try {
      this.#advance(live, elapsed);
    } catch (error) {
      // A simulation that has violated an invariant is unusable, but the server's may still be correct.
      this.#live = null;
      this.failure = error instanceof Error ? error.message : String(error);
      this.#resync();
      return;
    }
    if (live.disagrees) this.#resync();
    this.#publish(live, realNow);
  }

  #advance(live: LiveSimulation, elapsed: number): void {
    // On a slow machine, a large cluster gives up frames rather than fall ever further behind.
    const deadline = this.#clock() + Math.max(WORK_MS, isLarge(live.simulation.world) ? 0.6 * elapsed : 0);
    const playback = this.#playback(live);
    // A class-sized round animates no messages, so a buffer would only delay its requests.
    const target =
      this.catchingUp || isClassSized(live.simulation.header)
        ? live.ceiling
        : Math.max(nextShownTime(playback, elapsed), live.commandDue(playback));
    const isDone = live.advance(Math.floor(target), () => this.#clock() > deadline);
    this.#shown = isDone ? target : live.simulation.now;
  }

  #setCatchingUp(live: LiveSimulation, catchingUp: boolean): void {
    if (catchingUp === this.catchingUp) return;
    this.catchingUp = catchingUp;
    // What was said before catching up is out of date.
    this.#lastUpdate = this.#lastSituation = this.#lastDetail = -Infinity;
    const { world, header } = live.simulation;
    // Skip events while catching up: there may be an hour's worth of messages.
    world.observe = catchingUp ? null : this.#observe;
    this.trace = catchingUp || isClassSized(header) ? null : new Trace(live.simulation);
    this.#updateListener();
  }

  #updateListener(): void {
    if (this.#live === null) return;
    const { world } = this.#live.simulation;
    const isListening = !this.catchingUp && (this.#isListenerNeeded || !isLarge(world));
    const listener = isListening ? this.#host.listener : undefined;
    if (listener === this.#listener) return;
    this.#listener = listener;
    world.onInput = listener === undefined ? null : (node, { input }) => listener.takeInput(node, input);
    listener?.start(world);
  }

  readonly #observe = (event: TimelineEvent): void => {
    this.trace?.observe(event);
    this.#listener?.observe(event);
  };

  #playback(live: LiveSimulation): PlaybackState {
    const { pacePerMille, held } = live.simulation.class;
    return { shown: this.#shown, ceiling: live.ceiling, pace: pacePerMille / 1000, paused: held };
  }

  #publish(live: LiveSimulation, realNow: number): void {
    const { simulation, entries } = live;
    const hasChanged = simulation.seq !== this.#publishedSeq;
    const isUrgent = hasChanged && (!isLarge(simulation.world) || this.#hasNewFault(live));
    if (!isUrgent && realNow - this.#lastUpdate < UPDATE_EVERY_MS) return;
    const startedAt = this.#clock();
    this.#lastUpdate = realNow;
    this.#listener?.onUpdate();
    this.now = simulation.now;
    // A hall's shop has thousands of keys in two stores, and draws its picture without the situation and the narrator.
    const isHallShop = isLarge(simulation.world) && simulation.header.setup === 'shop';
    const restMs = isLarge(simulation.world)
      ? Math.min(LARGE.restFactor * this.#situationCostMs, isHallShop ? LARGE.shopRestMaxMs : LARGE.restMaxMs)
      : 0;
    const isSituationDue = isUrgent || realNow - this.#lastSituation >= Math.max(SITUATION_EVERY_MS, restMs);
    const isDetailDue =
      isUrgent ||
      !isLarge(simulation.world) ||
      (isSituationDue && realNow - this.#lastDetail >= LARGE.detailEveryMs);
    if (isDetailDue) {
      this.#lastDetail = realNow;
      this.networkView = networkViewOf(simulation, this.networkView);
    }
    if (entries.length !== this.entries.length || entries.at(-1) !== this.entries.at(-1))
      this.entries = [...entries];
    if (isSituationDue) {
      this.#lastSituation = realNow;
      this.situation = assess(simulation);
      if (isDetailDue && !this.catchingUp && !isHallShop) this.narrative.observe(simulation, this.situation);
      // Svelte's update is already queued, so this runs after it.
      queueMicrotask(() => (this.#situationCostMs = this.#clock() - startedAt));
    }
    this.#publishedSeq = simulation.seq;
  }

  /** Whether anything but routine commands has been applied since the last update. */
  #hasNewFault({ entries, simulation }: LiveSimulation): boolean {
    return entries
      .slice(entries.findLastIndex(({ seq }) => seq <= this.#publishedSeq) + 1)
      .some(({ seq, command }) => seq <= simulation.seq && !ROUTINE_COMMANDS.has(command.kind));
  }

  #resync(): void {
    const now = this.#lastTick ?? 0;
    if (now - this.#lastResync < RESYNC_EVERY_MS) return;
    this.#lastResync = now;
    this.#host.resync();
  }
}

function isLarge({ nodes }: World): boolean {
  return nodes.length > LARGE.nodes;
}
