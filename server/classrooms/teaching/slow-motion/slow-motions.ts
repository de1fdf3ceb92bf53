import type { Journey } from '#shared/analysis/journey/model.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { OperationRecord } from '#shared/sim/operation.ts';
import {
  STEP_MS,
  type JourneyRequest,
  type ShownJourney,
  type SlowMotionCue,
  type SlowMotionView,
} from '#shared/wire/slow-motion.ts';
import { refusal, type RequestResult } from '#server/clusters/recording/request-result.ts';
import { Cancelled, isJobError, QueueFull } from '#server/jobs/errors.ts';
import { describeError } from '#server/monitoring/log.ts';
import type { BoardDeps, Student } from '../round/board.ts';
import type { CurrentRounds } from '../round/current-rounds.ts';
import { NOT_REVEALED } from '../round/refusals.ts';
import type { Rounds } from '../round/rounds.ts';
import { RevealedCluster } from './revealed-cluster.ts';
import { roundIdOf, RoundTrace } from './round-trace.ts';

/** The reveal reaches the phones before a replay competes with it. Real milliseconds. */
const PREPARE_AFTER_MS = 1000;
const TRACE_AFTER_MAX_MS = 4000;
/** A phone offers this many of its requests. */
const OWN_REQUESTS_MAX = 12;

const UNKNOWN_REQUEST = refusal('refused', 'the revealed round has no such request', 'unknown-request');
const NOT_SHOWN = refusal('refused', 'no slow motion is on the wall', 'other-step');
const CANNOT_REPLAY = refusal('refused', 'the round cannot be replayed', 'cannot-replay');

type Deps = Pick<BoardDeps, 'act' | 'store' | 'jobs' | 'clock' | 'log' | 'onChange'> & {
  readonly rounds: CurrentRounds;
};

/** `id` names the act and the round. `at`: real milliseconds. `isPrepared`: the search for its suggested journey has begun. */
type Reveal = {
  readonly id: string;
  readonly clusters: readonly RevealedCluster[];
  readonly at: number;
  wasWatched: boolean;
  isPrepared: boolean;
};

/** `stepAt`: when the step began, in real milliseconds. It belongs to one phase of one reveal. */
type Showing = ShownJourney & { readonly stepAt: number; readonly reveal: Reveal; readonly phase: string };

/** The slow motions of the revealed round, on the wall and on phones. They are a view, so nothing is stored. */
export class SlowMotions {
  readonly #deps: Deps;
  readonly #trace: RoundTrace;
  #reveal: Reveal | null = null;
  #showing: Showing | null = null;
  /** Counts the cues, so that a slow replay cannot overtake a later one. */
  #cues = 0;

  constructor(deps: Deps) {
    this.#deps = deps;
    this.#trace = new RoundTrace(deps);
  }

  /** Null unless a round with requests is revealed. */
  get view(): SlowMotionView | null {
    const reveal = this.#currentReveal();
    if (reveal === null || reveal.clusters.every(({ requests }) => requests.length === 0)) return null;
    const showing = this.#currentShowing();
    return {
      spans: Object.fromEntries(reveal.clusters.map(({ cluster, span }) => [cluster.id, span])),
      isSuggested: !reveal.wasWatched && hasHarm(reveal),
      shown: showing && {
        journey: showing.journey,
        step: showing.step,
        isPlaying: showing.isPlaying,
        ...(showing.stepMs && { stepMs: showing.stepMs }),
      },
    };
  }

  /** Throws StoreError. */
  async run(cue: SlowMotionCue): Promise<RequestResult<object>> {
    if (cue.kind === 'slow-motion-step') return this.#goTo(cue.step, cue.isPlaying === true);
    if (cue.kind === 'slow-motion-pace') return this.#setPace(cue.request, cue.stepMs);
    const reveal = this.#currentReveal();
    if (reveal === null) return NOT_REVEALED;
    const [number, phase] = [++this.#cues, this.#phase];
    const chosen = await choose(reveal, cue);
    if (chosen === null) return UNKNOWN_REQUEST;
    const found = await this.#journeyOf(chosen.cluster, chosen.request, true);
    if (!found.ok || number !== this.#cues) return found;
    reveal.wasWatched = true;
    this.#showing = {
      journey: found.journey,
      step: 0,
      isPlaying: true,
      stepAt: this.#deps.clock.now(),
      reveal,
      phase,
    };
    return { ok: true };
  }

  pause(): void {
    this.#cues++;
    this.#showing &&= { ...this.#showing, isPlaying: false };
  }

  stop(): void {
    this.#cues++;
    this.#showing = null;
  }

  /** `now`: real milliseconds. */
  tick(now: number): void {
    this.#trace.update(this.#currentRounds()).catch(this.#logFailure);
    const reveal = this.#currentReveal();
    if (reveal !== null && !reveal.isPrepared && now >= reveal.at + this.#preparationDelay)
      this.#prepare(reveal);
    const showing = this.#currentShowing();
    if (showing?.isPlaying !== true) return;
    if (now - showing.stepAt < (showing.stepMs?.[showing.step] ?? STEP_MS.usual)) return;
    const step = showing.step + 1;
    this.#showing = { ...showing, step, stepAt: now, isPlaying: step < showing.journey.steps.length - 1 };
    this.#deps.onChange();
  }

  /** One of a student's own journeys, and the requests that they can choose from. Throws StoreError. */
  async ownJourney(
    student: Student,
    { request: id }: JourneyRequest,
  ): Promise<RequestResult<{ journey: Journey; requests: OperationRecord[] }>> {
    const revealed = this.#currentReveal()?.clusters.find((one) => one.cluster === student.cluster);
    if (revealed === undefined) return NOT_REVEALED;
    const own = await revealed.requestsOf(student);
    const request = own.find((one) => id === undefined || one.id === id);
    if (request === undefined) return UNKNOWN_REQUEST;
    const found = await this.#journeyOf(revealed, request, false);
    return found.ok ? { ...found, requests: own.slice(0, OWN_REQUESTS_MAX) } : found;
  }

  #goTo(step: number | null, plays: boolean): RequestResult<object> {
    const showing = this.#currentShowing();
    if (step === null) this.stop();
    else if (showing === null) return NOT_SHOWN;
    else if (step >= showing.journey.steps.length)
      return refusal(
        'refused',
        `step: this slow motion has ${showing.journey.steps.length} steps, counted from 0`,
      );
    else {
      const isPlaying = plays && step < showing.journey.steps.length - 1;
      this.#showing = { ...showing, step, isPlaying, stepAt: this.#deps.clock.now() };
    }
    return { ok: true };
  }

  #setPace(request: string, stepMs: readonly number[]): RequestResult<object> {
    const showing = this.#currentShowing();
    if (showing?.journey.requests.own.id !== request) return NOT_SHOWN;
    this.#showing = { ...showing, stepMs };
    return { ok: true };
  }

  async #journeyOf(
    { journeys }: RevealedCluster,
    request: OperationRecord,
    isUrgent: boolean,
  ): Promise<RequestResult<{ journey: Journey }>> {
    try {
      const journey = await journeys.get(request, { isUrgent });
      return journey === null ? UNKNOWN_REQUEST : { ok: true, journey };
    } catch (error) {
      if (error instanceof QueueFull) return refusal('too-fast', error.message);
      if (!isJobError(error)) throw error;
      return CANNOT_REPLAY;
    }
  }

  get #phase(): string {
    return this.#deps.rounds()?.current.phase ?? '';
  }

  #currentShowing(): Showing | null {
    const isOver = this.#showing?.reveal !== this.#currentReveal() || this.#showing.phase !== this.#phase;
    if (isOver) this.#showing = null;
    return this.#showing;
  }

  #currentReveal(): Reveal | null {
    const rounds = this.#currentRounds();
    if (rounds === null || !isRevealed(rounds.current.phase)) return (this.#reveal = null);
    const [id, round] = [roundIdOf(rounds), rounds.current];
    if (this.#reveal?.id === id) return this.#reveal;
    const clusters = this.#deps.act.clusters.map((cluster) => {
      const { from, until = cluster.sequencer.simulation.now } = rounds.board.spanOf(round, cluster);
      const source = this.#trace.sourceFor(id, cluster, from);
      return new RevealedCluster(source, until, () => rounds.board.sendersOf(round, cluster));
    });
    this.#reveal = { id, clusters, at: this.#deps.clock.now(), wasWatched: false, isPrepared: false };
    return this.#reveal;
  }

  #currentRounds(): Rounds | null {
    return this.#deps.act.ended ? null : this.#deps.rounds();
  }

  /** A trace begins as soon as the reveal's own replays have ended, but does not wait for those of a comparison. */
  get #preparationDelay(): number {
    if (!this.#trace.isOpen) return PREPARE_AFTER_MS;
    return this.#deps.jobs.isBusy() ? TRACE_AFTER_MAX_MS : 0;
  }

  /** The suggested journey is found while the class looks at the result. In a large class, that completes the trace. */
  #prepare(reveal: Reveal): void {
    reveal.isPrepared = true;
    if (!this.#trace.isOpen && !hasHarm(reveal)) return;
    choose(reveal, {})
      .then((chosen) => chosen && this.#journeyOf(chosen.cluster, chosen.request, false))
      .catch(this.#logFailure);
  }

  readonly #logFailure = (error: unknown): void => {
    if (!(error instanceof Cancelled))
      this.#deps.log.warn(describeError(error), 'failed to prepare a slow motion');
  };
}

function hasHarm({ clusters }: Reveal): boolean {
  return clusters.some((cluster) => cluster.hasHarm);
}

/** The most telling of the requests that match. Among several clusters, it prefers harm, above all a student's. Throws StoreError. */
async function choose(
  { clusters }: Reveal,
  wanted: Omit<Extract<SlowMotionCue, { kind: 'slow-motion' }>, 'kind'>,
): Promise<{ readonly cluster: RevealedCluster; readonly request: OperationRecord } | null> {
  const matches = ({ id, key }: OperationRecord): boolean =>
    id === (wanted.request ?? id) && key === (wanted.key ?? key);
  const found = await Promise.all(
    clusters
      .filter(({ cluster: { id } }) => id === (wanted.cluster ?? id))
      .map(async (cluster) => {
        const best = await cluster.bestOf(matches);
        return best === undefined ? [] : { ...best, cluster };
      }),
  );
  const candidates = found.flat();
  const harmed = candidates.filter(({ isHarmed }) => isHarmed);
  return harmed.find(({ isByStudent }) => isByStudent) ?? harmed[0] ?? candidates[0] ?? null;
}
