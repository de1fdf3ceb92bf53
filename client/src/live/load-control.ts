/*
 * Fits a live replay to any cluster and computer. The replay stays current, and everything else gets a share of the time,
 * by its measured cost: costlier updates come less often, and costlier observers are dropped. All times are real milliseconds.
 */
import { CostThrottle, OverloadDetector } from '#client/src/ui/cost-limits.ts';
import { UPDATE_EVERY_MS, WORK_MS } from '#client/src/ui/frames.ts';

/** What a frame spends on simulating while the replay keeps up: with drawing, it must fit a sixtieth of a second. */
const SIMULATION_MS = 6;
/** Once it lags by this much, a frame may spend a share of the previous one's length: staying current comes first. */
const HURRY = { lagMs: 200, shareMax: 0.6 };
/** Assessing the situation reads every replica's data, so it runs less often than the view updates. */
const SITUATION_EVERY_MS = 250;

/** Work that a screen can do without. */
type OptionalWork = 'listener' | 'trace' | 'feed' | 'progress';

/** `progress` publishes the time and the entries. `situation` also assesses the cluster, and most pictures follow it. */
export type UpdateKind = 'progress' | 'situation';

export class LoadControl {
  readonly #clock: () => number;
  readonly #throttles: Record<UpdateKind, CostThrottle> = {
    progress: new CostThrottle(0.15, 400),
    situation: new CostThrottle(0.07, 600),
  };
  /** Each is given the share of the time above which its work is dropped, and for how long. */
  readonly #detectors: Record<OptionalWork, OverloadDetector> = {
    // The listener adds to the time of simulating, so only that is measured.
    listener: new OverloadDetector(0.15),
    // The others are measured by whole frames, because drawing messages costs more than tracing them.
    trace: new OverloadDetector(0.7),
    // Nothing jumps when these two resume, so they do that soon.
    feed: new OverloadDetector(0.85, 4000),
    progress: new OverloadDetector(0.5, 1000),
  };
  /** The last entry that each kind of update has included. */
  readonly #publishedSeq: Record<UpdateKind, number> = { progress: -1, situation: -1 };

  constructor(clock: () => number) {
    this.#clock = clock;
  }

  /** The last entry that the published situation includes. */
  get assessedSeq(): number {
    return this.#publishedSeq.situation;
  }

  canAfford(work: OptionalWork): boolean {
    return !this.#detectors[work].isOverloaded;
  }

  /** `cost`: what the previous frame took in all, of the `elapsed` time since it began. */
  addFrameCost(cost: number, elapsed: number): void {
    const { trace, feed, progress } = this.#detectors;
    for (const detector of [trace, feed, progress]) detector.add(Math.min(cost, elapsed), elapsed);
  }

  addSimulationCost(cost: number, elapsed: number): void {
    this.#detectors.listener.add(cost, elapsed);
  }

  /** How long this frame may simulate. */
  simulationBudget(lag: number, elapsed: number, isUrgent: boolean): number {
    return isUrgent || lag > HURRY.lagMs ? Math.max(WORK_MS, HURRY.shareMax * elapsed) : SIMULATION_MS;
  }

  /** The update that is due with the entries up to `seq`, if any. A new entry need not wait for the regular one. */
  dueUpdate(realNow: number, seq: number): UpdateKind | null {
    const isDue = (kind: UpdateKind, everyMs: number): boolean =>
      this.#throttles[kind].isDue(realNow, seq === this.#publishedSeq[kind] ? everyMs : 0);
    if (isDue('situation', SITUATION_EVERY_MS)) return 'situation';
    return this.canAfford('progress') && isDue('progress', UPDATE_EVERY_MS) ? 'progress' : null;
  }

  /** Calls `publish`, and measures its cost. A situation includes the progress. */
  runUpdate(kind: UpdateKind, realNow: number, seq: number, publish: () => void): void {
    this.#throttles[kind].run(realNow, this.#clock, publish);
    this.#throttles.progress.restart(realNow);
    this.#publishedSeq[kind] = seq;
    this.#publishedSeq.progress = seq;
  }
}
