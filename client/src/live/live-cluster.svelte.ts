import { liveReader } from '#shared/analysis/node-reader.ts';
import { assess, type ClusterStatus } from '#shared/analysis/situation.ts';
import { equal } from '#shared/base/json.ts';
import type { Entry } from '#shared/engine/command.ts';
import type { Simulation, World } from '#shared/engine/api.ts';
import { missingEngine } from '#shared/engine/engines.ts';
import { Trace } from '#shared/scene/message-sequence/trace.ts';
import type { NodeInput } from '#shared/sim/node.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { TimelineEvent } from '#shared/sim/timeline.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { BotLoad, Person } from '#shared/wire/watch.ts';
import type { EventFeed } from '#client/src/diagrams/cluster/motion/message-sampler.ts';
import { hasNodeCards } from '#client/src/diagrams/stage/live/node-cards.ts';
import { networkViewOf, type NetworkView } from '#client/src/diagrams/status/network-view.ts';
import type { Connection } from '#client/src/net/connection.ts';
import { loadEngine } from '#client/src/net/load-engine.ts';
import { CostThrottle, OverloadDetector } from '#client/src/ui/cost-limits.ts';
import { everyMeasuredFrame, UPDATE_EVERY_MS, WORK_MS } from '#client/src/ui/frames.ts';
import { DownloadError, retryLoad } from '#client/src/ui/retry-load.ts';
import { HiddenTicker } from './hidden-ticker.ts';
import { LaterParts } from './later-parts.ts';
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
  /** Asks the server for its current state. It must not reconnect: the teacher's presses would be refused meanwhile. */
  readonly resync: () => void;
  /** It gets no events before the first call of `requireListener`. */
  readonly listener?: RunListener;
  /** Real milliseconds. */
  readonly clock?: () => number;
}

/** A view that falls behind by more than this resyncs instead of replaying what it missed. Real milliseconds. */
const LAG_MAX_MS = 4000;
/** Catching up ends when the lag falls to this. */
const LAG_LIVE_MS = 700;
/** Limits resyncs, so that a server that sends bad recordings is not flooded. */
const RESYNC_EVERY_MS = 8000;
/** Assessing the situation reads every replica's data, so it runs less often than the view updates. */
const SITUATION_EVERY_MS = 250;
/** From this size on, an update is too much for one frame, so its later parts each get their own. */
const SPREAD_NODES_MIN = 20;
/** What a frame spends on simulating while the replay keeps up: with drawing, it must fit a sixtieth of a second. */
const SIMULATION_MS = 6;
/** Once it lags by this much, a frame may spend a share of the previous one's length: staying current comes first. */
const HURRY = { lagMs: 200, shareMax: 0.6 };
/** The listener is dropped when simulating takes more than this share of real time. */
const LISTENED_SHARE_MAX = 0.15;
/** The trace is dropped when whole frames take more than this share: drawing messages costs more than tracing them. */
const TRACED_SHARE_MAX = 0.7;
/** The feed is paused likewise. Nothing jumps when it resumes, so it does that soon. */
const FEED = { shareMax: 0.85, pauseMs: 4000 };
/** So are the updates of `now` and `entries` between two situations. */
const PROGRESS = { shareMax: 0.5, pauseMs: 1000 };
/** A longer gap between frames says that the page was hidden or loading, not that it is slow. */
const FRAME_MAX_MS = 250;
/** Names a `performance` mark whose detail is the virtual time of the latest picture, for profiles and benchmarks. */
const SHOWN_MARK = 'cluster-shown';

/**
 * Replays a cluster's recording in this browser, up to the server's clock. Feed it with `listen`.
 *
 * One rule fits it to any cluster and computer: the replay stays current, and everything else gets a share of the time,
 * by its measured cost. Costlier updates come less often, and costlier observers are dropped. A fault or another command
 * of the teacher's is always published at once.
 *
 * An update of a large cluster takes several frames: one for the picture, and one for each of its `later` parts.
 * The replay waits meanwhile, so that all of them describe one moment and read its nodes only once.
 */
export class LiveCluster {
  /** Null until the recording arrives. It is mutated in place, so read `now` to react to changes. */
  simulation: Simulation | null = $state.raw(null);
  /** Virtual time reached. */
  now = $state(0);
  networkView: NetworkView | null = $state.raw(null);
  situation: ClusterStatus | null = $state.raw(null);
  readonly later = new LaterParts();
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

  /** The run's recent messages, for a picture with a card for each node. Null while catching up or overloaded. */
  trace: Trace | null = $state.raw(null);

  readonly #host: LiveClusterHost;
  readonly #clock: () => number;
  #live: LiveSimulation | null = null;
  #pending: PendingRecording | null = null;
  #shown = 0;
  #lastTick: number | null = null;
  /** The smallest lag since the recording arrived. */
  #leastLag = 0;
  /** For `now` and `entries`, and for `situation` and `networkView`, which most pictures follow. */
  readonly #throttles = {
    progress: new CostThrottle(0.15, 400),
    situation: new CostThrottle(0.07, 600),
  };
  readonly #overload = {
    listener: new OverloadDetector(LISTENED_SHARE_MAX),
    trace: new OverloadDetector(TRACED_SHARE_MAX),
    feed: new OverloadDetector(FEED.shareMax, FEED.pauseMs),
    progress: new OverloadDetector(PROGRESS.shareMax, PROGRESS.pauseMs),
  };
  /** Everything is published in the next frame, whatever it costs. */
  #isOutdated = true;
  #skipsFrame = false;
  #isListenerNeeded = false;
  #wasListenerNeeded = false;
  #subscribers: Parameters<EventFeed>[0][] = [];
  #isFeeding = false;
  /** The host's listener, while it is being told of events. */
  #listener: RunListener | undefined;
  #lastResync = -Infinity;
  /** Null until `start`. */
  #hiddenTicker: HiddenTicker | null = null;
  /** The last entry that `entries`, and that `situation`, includes. */
  #publishedSeq = -1;
  #assessedSeq = -1;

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

  /** Advances on every animation frame or, in a hidden tab, on the server's updates. Returns a function that stops it. */
  start(): () => void {
    const stopFrames = everyMeasuredFrame((realNow, frameCost) => {
      if (!this.#skipsFrame) this.tick(realNow, frameCost);
      this.#skipsFrame = false;
    });
    const ticker = new HiddenTicker(() => this.tick(this.#clock(), 0));
    this.#hiddenTicker = ticker;
    return () => {
      stopFrames();
      ticker.stop();
    };
  }

  /** The events to draw in motion. There are none while catching up or overloaded. */
  readonly feed: EventFeed = (subscriber) => {
    this.#subscribers.push(subscriber);
    return () => (this.#subscribers = this.#subscribers.filter((other) => other !== subscriber));
  };

  /** Reports to the listener whatever it costs until the returned function is called, and then while that is cheap. */
  requireListener(): () => void {
    this.#isListenerNeeded = true;
    this.#wasListenerNeeded = true;
    this.#updateObservers();
    return () => (this.#isListenerNeeded = false);
  }

  /** Leaves the next frame to something else, such as showing that a button was pressed. */
  skipFrame(): void {
    this.#skipsFrame = true;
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
    // The server plays this recording, so it has the engine's file.
    const download = (): Promise<void> =>
      loadEngine(payload.header).catch((cause: unknown) => {
        throw new DownloadError('Could not download the recording’s engine', { cause });
      });
    void retryLoad(download).then(() => this.#onEngineLoaded(pending));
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
      this.later.clear();
      this.networkView = null;
      this.narrative = new LiveNarrative();
    }
    this.trace = null;
    this.#listener = undefined;
    this.simulation = this.#live.simulation;
    this.#shown = this.simulation.now;
    this.#leastLag = lagOf(this.#playback(this.#live));
    this.catchingUp = true;
    this.#isOutdated = true;
    this.#hiddenTicker?.onUpdate();
  }

  takeEntries({ entries }: ServerPayload<'entries'>): void {
    if (this.#pending !== null) {
      const { payload } = this.#pending;
      this.#pending.payload = { ...payload, entries: [...payload.entries, ...entries] };
      return;
    }
    if (this.#live !== null && !this.#live.add(entries)) this.#resync();
    this.#hiddenTicker?.onUpdate();
  }

  takeClock({ now, digest }: ServerPayload<'clock'>): void {
    if (this.#pending !== null) this.#pending.payload = { ...this.#pending.payload, now };
    this.#live?.raiseCeiling(now, digest);
    this.#hiddenTicker?.onUpdate();
  }

  takePeople({ people, namesShown, bots, joinUrls, trouble: problem }: ServerPayload<'people'>): void {
    this.people = keptIfEqual(this.people, people);
    this.namesShown = namesShown;
    this.bots = bots;
    this.joinUrls = keptIfEqual(this.joinUrls, joinUrls);
    this.problem = problem;
  }

  takeNames({ names, joinUrls, instructorHere }: ServerPayload<'names'>): void {
    this.names = keptIfEqual(this.names, names);
    this.joinUrls = keptIfEqual(this.joinUrls, joinUrls);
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

  /** Advances by one frame. `frameCost`: what the previous one took in all. Real milliseconds. */
  tick(realNow: number, frameCost: number): void {
    const elapsed = Math.min(FRAME_MAX_MS, realNow - (this.#lastTick ?? realNow));
    const { trace, feed, progress } = this.#overload;
    for (const detector of this.catchingUp ? [] : [trace, feed, progress])
      detector.add(Math.min(frameCost, elapsed), elapsed);
    this.#lastTick = realNow;
    const live = this.#live;
    if (live === null || this.failure !== null) return;
    const lag = lagOf(this.#playback(live));
    this.#leastLag = Math.min(this.#leastLag, lag);
    // Fetching the server's current state is cheaper than replaying a long absence.
    if (lag - this.#leastLag > LAG_MAX_MS) this.#resync();
    this.#setCatchingUp(this.catchingUp ? lag > LAG_LIVE_MS : lag > LAG_MAX_MS);
    this.#updateObservers();
    const mayWait = this.#isSpreading(live) && !live.hasUrgentEntry;
    if (mayWait && this.later.publishNext(live.simulation, realNow, this.#clock)) return;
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
    const startedAt = this.#clock();
    const playback = this.#playback(live);
    const isHurried = live.hasUrgentEntry || lagOf(playback) > HURRY.lagMs;
    const deadline = startedAt + (isHurried ? Math.max(WORK_MS, HURRY.shareMax * elapsed) : SIMULATION_MS);
    // Without a trace to follow, a buffer would only delay the requests.
    const target =
      this.trace === null || this.#hiddenTicker?.isHidden === true
        ? live.ceiling
        : Math.max(nextShownTime(playback, elapsed), live.commandDue(playback));
    const isDone = live.advance(Math.floor(target), () => this.#clock() > deadline);
    this.#shown = isDone ? target : live.simulation.now;
    if (!this.catchingUp) this.#overload.listener.add(this.#clock() - startedAt, elapsed);
  }

  #setCatchingUp(catchingUp: boolean): void {
    // What was said before catching up is out of date.
    if (catchingUp !== this.catchingUp) this.#isOutdated = true;
    if (catchingUp || this.catchingUp) this.narrative.interrupt();
    this.catchingUp = catchingUp;
  }

  /** Nothing observes while catching up: there may be an hour's worth of messages. */
  #updateObservers(): void {
    if (this.#live === null) return;
    const { simulation } = this.#live;
    const { world } = simulation;
    const isTracing = !this.catchingUp && hasNodeCards(simulation) && !this.#overload.trace.isOverloaded;
    this.#isFeeding = !this.catchingUp && this.#subscribers.length > 0 && !this.#overload.feed.isOverloaded;
    this.trace = isTracing ? (this.trace ?? new Trace(simulation)) : null;
    const canKeepListening = this.#wasListenerNeeded && !this.#overload.listener.isOverloaded;
    const isListening = !this.catchingUp && (this.#isListenerNeeded || canKeepListening);
    const listener = isListening ? this.#host.listener : undefined;
    if (listener !== this.#listener) {
      this.#listener = listener;
      world.onInput = listener === undefined ? null : (node, { input }) => listener.takeInput(node, input);
      listener?.start(world);
    }
    world.observe = isTracing || this.#isFeeding || listener !== undefined ? this.#observe : null;
  }

  readonly #observe = (event: TimelineEvent): void => {
    this.trace?.observe(event);
    this.#listener?.observe(event);
    if (this.#isFeeding) for (const subscriber of this.#subscribers) subscriber(event);
  };

  #playback(live: LiveSimulation): PlaybackState {
    const { pacePerMille, held } = live.simulation.class;
    return { shown: this.#shown, ceiling: live.ceiling, pace: pacePerMille / 1000, paused: held };
  }

  #publish(live: LiveSimulation, realNow: number): void {
    const { progress, situation } = this.#throttles;
    const { seq } = live.simulation;
    const isUrgent = this.#isOutdated || live.hasAppliedUrgentEntry(this.#assessedSeq);
    const hasSpareTime = !this.#overload.progress.isOverloaded;
    // A new request need not wait for the regular update, if the screen can afford that.
    if (isUrgent || situation.isDue(realNow, seq === this.#assessedSeq ? SITUATION_EVERY_MS : 0))
      situation.run(realNow, this.#clock, () => this.#publishSituation(live, realNow, isUrgent));
    else if (hasSpareTime && progress.isDue(realNow, seq === this.#publishedSeq ? UPDATE_EVERY_MS : 0))
      progress.run(realNow, this.#clock, () => this.#publishProgress(live));
    this.#isOutdated = false;
  }

  #publishProgress({ simulation, entries }: LiveSimulation): void {
    this.#listener?.onUpdate();
    this.now = simulation.now;
    if (entries.length !== this.entries.length || entries.at(-1) !== this.entries.at(-1))
      this.entries = [...entries];
    this.#publishedSeq = simulation.seq;
  }

  #publishSituation(live: LiveSimulation, realNow: number, isUrgent: boolean): void {
    const { simulation } = live;
    this.#publishProgress(live);
    this.#throttles.progress.restart(realNow);
    const reader = liveReader(simulation);
    const situation = assess(simulation, reader);
    this.networkView = networkViewOf(simulation, this.networkView, reader);
    this.situation = situation;
    this.#assessedSeq = simulation.seq;
    performance.clearMarks(SHOWN_MARK);
    performance.mark(SHOWN_MARK, { detail: simulation.now });
    const narrate = (): void => {
      if (!this.catchingUp) this.narrative.observe(simulation, situation);
    };
    const update = { simulation, situation, narrate };
    if (this.#isSpreading(live)) this.later.enqueue(update, realNow, isUrgent);
    else this.later.publishAll(update);
  }

  /** A first picture must be whole, and a hidden tab has no frames to spread an update over. */
  #isSpreading({ simulation }: LiveSimulation): boolean {
    const isFollowing = !this.#isOutdated && !this.catchingUp && this.#hiddenTicker?.isHidden !== true;
    return isFollowing && simulation.header.nodes.length >= SPREAD_NODES_MIN;
  }

  #resync(): void {
    const now = this.#lastTick ?? 0;
    if (now - this.#lastResync < RESYNC_EVERY_MS) return;
    this.#lastResync = now;
    this.#host.resync();
  }
}

/** The server repeats these lists, and a new copy would update most of a screen. */
function keptIfEqual<T>(last: T, next: T): T {
  return equal(last, next) ? last : next;
}
