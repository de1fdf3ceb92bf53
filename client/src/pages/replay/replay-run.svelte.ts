import { chaptersOf, type Chapter } from '#shared/analysis/narrative/chapters.ts';
import type { Line } from '#shared/analysis/narrative/model.ts';
import { assess, type ClusterStatus } from '#shared/analysis/situation.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { Recording } from '#shared/recording/recording.ts';
import { Replay, ReplayError, type Disagreement } from '#shared/recording/replay.ts';
import { Trace } from '#shared/scene/story/trace.ts';
import type { NodeId, OperationRecord } from '#shared/sim/operation.ts';
import type { TimelineEvent } from '#shared/sim/timeline.ts';
import type { Comparison } from '../../features/analysis/comparison.ts';
import { ActiveTime } from './active-time.ts';
import { Hearing, startOfRunUp } from './hearing.ts';
import { knowledgeOf, type Knowledge } from './knowledge.ts';
import { networkViewOf, type NetworkView } from '../../diagrams/status/network-view.ts';
import { everyFrame, UPDATE_EVERY_MS, WORK_MS } from '../../ui/frames.ts';
import {
  absencesOf,
  inOrder,
  momentOfLeader,
  momentOfRefusal,
  momentsOf,
  type Absence,
  type KeyMoment,
} from '../../moments/key-moments.ts';
import { Survey } from './survey.ts';

/** The speeds offered, virtual milliseconds per real one. */
export const SPEEDS: readonly number[] = [0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10];
/** A frame, as the instructor's Step knows it. Virtual milliseconds. */
export const FRAME_MS = 100;
/** The longest a step to the next event looks ahead. */
const EVENT_WITHIN_MS = 60_000;
const SLICE = 20;
/** A seek traces this much of the run before its target, divided by the number of nodes. Virtual milliseconds. */
const TRACED_MS = 75_000;
/** The scrubber has come to rest. Real milliseconds. */
const REST_MS = 300;

/** Commands that are worth watching, besides the faults, which are key moments. */
const ACTIONS: readonly string[] = ['operate', 'decide', 'emit', 'restart', 'resume', 'timeout', 'move'];

/** A recording being watched: where it stands, what is seen there, and by whom. */
export class ReplayRun {
  readonly recording: Recording;
  readonly end: number;
  readonly absences: readonly Absence[];
  /** The messages before the moment shown. */
  trace: Trace | null = $state.raw(null);
  /** The moment shown, virtual milliseconds. */
  at = $state(0);
  playing = $state(false);
  pace = $state(1);
  networkView: NetworkView | null = $state.raw(null);
  situation: ClusterStatus | null = $state.raw(null);
  operations: readonly OperationRecord[] = $state.raw([]);
  moments: readonly KeyMoment[] = $state.raw([]);
  /** Every operation of the run with what became of it, in the order of invocation; null until that is worked out. */
  history: readonly OperationRecord[] | null = $state.raw(null);
  /** The knowledge of the chosen node; null while the truth is shown alone. */
  knowledge: Knowledge | null = $state.raw(null);
  disagreement: Disagreement | null = $state.raw(null);
  /** How much of the run has been checked against its digests, 0 to 1. */
  surveyed = $state(0);
  /** The story, as far as the run has been checked. */
  lines: readonly Line[] = $state.raw([]);
  readonly chapters: readonly Chapter[] = $derived(chaptersOf(this.lines));
  /** The result of What if, which takes the picture's place while it is set. */
  comparison: Comparison | null = $state.raw(null);
  readonly activeTime: ActiveTime = $derived.by(() => {
    const { entries } = this.recording;
    const events = [
      ...entries.filter(({ command }) => ACTIONS.includes(command.kind)),
      ...this.moments.filter(({ sign }) => sign !== null),
      ...this.chapters,
    ].map(({ at }) => at);
    const answers = (this.history ?? []).flatMap(({ returned }) => returned ?? []);
    return new ActiveTime([...events, ...answers], this.end);
  });

  #seenBy: NodeId | null = $state(null);
  readonly #replay: Replay;
  readonly #survey: Survey;
  readonly #hearing = new Hearing();
  #exact = 0;
  #wanted: number | null = null;
  /** When the scrubber last moved, if the messages before its position have not been traced yet. */
  #scrubbedAt: number | null = null;
  #lastTick: number | null = null;
  #lastUpdate = -Infinity;
  #operationsKnown = '';

  /** Throws HeaderError when the recording names what this page does not know. */
  constructor(recording: Recording) {
    this.recording = recording;
    this.#replay = new Replay(recording);
    this.end = this.#replay.end;
    this.absences = absencesOf(recording.entries, this.end);
    this.moments = inOrder(momentsOf(recording.entries));
    this.#survey = new Survey(recording);
    this.seek(0);
  }

  get simulation(): Simulation {
    return this.#replay.simulation;
  }

  /** The simulation at a given time, without seeking there. Null if the recording cannot be replayed that far. */
  simulationAt(at: number): Simulation | null {
    try {
      return this.#replay.simulationAt(this.#clamp(at));
    } catch (error) {
      if (!(error instanceof ReplayError)) throw error;
      return null;
    }
  }

  get seenBy(): NodeId | null {
    return this.#seenBy;
  }

  set seenBy(node: NodeId | null) {
    this.#seenBy = node;
    this.seek(this.at);
  }

  /** Plays, and checks the run in the background. Returns the function that ends it. */
  start(): () => void {
    return everyFrame((realNow) => this.tick(realNow, () => performance.now()));
  }

  toggle(): void {
    if (!this.playing && this.at >= this.end) this.seek(0);
    this.playing = !this.playing;
  }

  /** Goes to a moment in the next frame: a pointer on the scrubber asks for more moments than can be shown. */
  seekSoon(at: number): void {
    this.#wanted = at;
    this.at = this.#clamp(at);
  }

  seek(at: number, tracedMs = TRACED_MS / this.recording.header.nodes.length): void {
    this.#wanted = this.#scrubbedAt = null;
    const target = this.#clamp(at);
    const heardFrom = this.#seenBy === null ? target : startOfRunUp(this.recording.checkpoints, target);
    const start = Math.min(heardFrom, this.#clamp(target - tracedMs));
    this.simulation.world.observe = null;
    this.trace = null;
    const cameThere = this.#attempt(() => {
      this.#replay.seek(start);
      this.#hearing.startAt(start);
      this.trace = new Trace(this.simulation);
      this.simulation.world.observe = this.#observe;
      this.#replay.play(target);
    });
    this.simulation.world.observe = this.#observe;
    this.#exact = cameThere ? target : this.simulation.now;
    this.#publish();
  }

  /** Goes by that much, and stops playing: whoever steps wants to look. */
  stepBy(virtualMs: number): void {
    this.playing = false;
    if (virtualMs < 0) this.seek(this.at + virtualMs);
    else this.#playTo(this.#clamp(this.at + virtualMs));
    this.#publish();
  }

  /** Goes to the next instant at which anything happens. */
  stepEvent(): void {
    this.playing = false;
    const { events } = this.simulation.world.counts;
    const { seq } = this.simulation;
    const limit = this.#clamp(this.simulation.now + EVENT_WITHIN_MS);
    while (
      this.simulation.now < limit &&
      this.simulation.world.counts.events === events &&
      this.simulation.seq === seq
    ) {
      if (!this.#playTo(this.simulation.now + 1)) break;
    }
    this.#publish();
  }

  /** One frame. Called by `start`; tests call it with times of their own. */
  tick(realNow: number, clock: () => number): void {
    const elapsed = Math.min(250, realNow - (this.#lastTick ?? realNow));
    this.#lastTick = realNow;
    const deadline = clock() + WORK_MS;
    if (this.#wanted !== null) {
      this.seek(this.#wanted, 0);
      this.#scrubbedAt = realNow;
    } else if (!this.playing && realNow - (this.#scrubbedAt ?? realNow) > REST_MS) this.seek(this.at);
    if (this.playing) this.#playOn(elapsed, () => clock() > deadline);
    this.#prepare(() => clock() > deadline);
    if (this.surveyed < 1 && clock() < deadline) this.#lookFurther(() => clock() > deadline);
    if (this.playing && realNow - this.#lastUpdate >= UPDATE_EVERY_MS) {
      this.#lastUpdate = realNow;
      this.#publish();
    }
  }

  #playOn(elapsed: number, isOutOfTime: () => boolean): void {
    // Somebody who slows the replay down wants to see even heartbeats.
    const active = this.pace < 1 ? this.#exact : this.activeTime.next(this.#exact);
    if (active > this.#exact) this.seek(active, 0);
    const target = Math.min(this.end, this.#exact + elapsed * this.pace);
    let goesOn = true;
    while (goesOn && this.simulation.now < Math.floor(target) && !isOutOfTime()) {
      goesOn = this.#attempt(() =>
        this.#replay.play(Math.min(Math.floor(target), this.simulation.now + SLICE)),
      );
    }
    this.#exact = this.simulation.now < Math.floor(target) ? this.simulation.now : target;
    if (goesOn && this.#exact < this.end) return;
    this.playing = false;
    this.#publish();
  }

  /** Works towards every place being a short way off; then tells what only the end of the run knows. */
  #prepare(isOutOfTime: () => boolean): void {
    if (this.history !== null) return;
    while (this.#replay.prepare()) if (isOutOfTime()) return;
    this.history = [];
    this.#attempt(() => {
      // The ledger at the end has every leader of the run, and the last checkpoint has the ledger.
      const { leaders, operations } = this.#replay.simulationAt(this.end).world;
      this.history = operations.map((operation) => ({ ...operation }));
      const learnt = [...leaders.map(momentOfLeader), ...momentOfRefusal(this.history)];
      this.moments = inOrder([...this.moments, ...learnt]);
    });
  }

  /** False when the recording does not go so far. */
  #playTo(target: number): boolean {
    const cameThere = this.#attempt(() => this.#replay.play(target));
    this.#exact = cameThere ? target : this.simulation.now;
    return cameThere;
  }

  /** Advances the replay. Recordings are untrusted, so a failure to replay is shown to the user. */
  #attempt(replay: () => void): boolean {
    try {
      replay();
      return true;
    } catch (error) {
      if (!(error instanceof ReplayError)) throw error;
      const { at, seq, message } = error;
      this.disagreement ??= { at, seq, message };
      return false;
    }
  }

  #lookFurther(isOutOfTime: () => boolean): void {
    let found: readonly KeyMoment[] = [];
    const goesOn = this.#attempt(() => (found = this.#survey.work(isOutOfTime)));
    this.surveyed = goesOn ? this.#survey.progress : 1;
    this.lines = this.#survey.lines;
    if (found.length > 0) this.moments = inOrder([...this.moments, ...found]);
    this.disagreement ??= this.#survey.disagreement;
  }

  readonly #observe = (event: TimelineEvent): void => {
    this.trace?.observe(event);
    this.#hearing.observe(event);
  };

  #publish(): void {
    const { simulation } = this;
    this.at = this.#exact;
    this.networkView = networkViewOf(simulation, this.networkView);
    this.situation = assess(simulation);
    this.disagreement ??= this.#replay.disagreement;
    const { operations } = simulation.world;
    const known = `${operations.length} ${operations.filter(({ returned }) => returned !== null).length}`;
    if (known !== this.#operationsKnown) {
      this.#operationsKnown = known;
      this.operations = operations.map((operation) => ({ ...operation }));
    }
    this.knowledge = this.#seenBy === null ? null : knowledgeOf(simulation, this.#seenBy, this.#hearing);
  }

  #clamp(at: number): number {
    return Math.max(0, Math.min(this.end, Math.floor(at)));
  }
}
