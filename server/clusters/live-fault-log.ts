import { PAUSE_MAX_MS } from '#shared/analysis/control/script.ts';
import { sampleIntervalOf } from '#shared/analysis/control/watch-round.ts';
import { RequestTracer } from '#shared/analysis/journey/request-tracer.ts';
import { FaultLogger, isFaulty, logBetween } from '#shared/analysis/network/fault-log.ts';
import type { RoundEvidence } from '#shared/analysis/review/review.ts';
import type { Simulation } from '#shared/engine/api.ts';

/** A period lists every node, and a flapping link begins one at each sample. */
const PERIODS_MAX = 400;

/**
 * The account of a hall's network and the routes of its requests, noted while the class plays. `watchRound` finds the
 * same in a replay, but a hall writes no checkpoint while it is busy, and replaying all of it would hold up the reveal.
 * Times are virtual.
 */
export class LiveFaultLog {
  readonly #simulation: Simulation;
  readonly #tracer: RequestTracer;
  #logger: FaultLogger;
  #startedAt: number;
  #sampledAt = -Infinity;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
    this.#logger = new FaultLogger(simulation);
    this.#startedAt = simulation.now;
    this.#tracer = new RequestTracer(simulation);
    simulation.world.observe = this.#tracer.observe;
  }

  /** Call it as soon as a fault or a repair is applied. */
  sample(): void {
    const simulation = this.#simulation;
    if (this.#logger.periodCount >= PERIODS_MAX) {
      this.#logger = new FaultLogger(simulation);
      this.#startedAt = simulation.now;
    }
    this.#logger.sample();
    this.#sampledAt = simulation.now;
  }

  sampleIfDue(): void {
    if (this.#simulation.now - this.#sampledAt >= sampleIntervalOf(this.#simulation)) this.sample();
  }

  /** The round whose requests and faults came from `from` on. Null if it began before this log, as after a restart. */
  roundSince(from: number): RoundEvidence | null {
    if (from < this.#startedAt) return null;
    this.sample();
    const { log } = this.#logger;
    const { operations } = this.#simulation.world;
    const end = Math.min(log.end, Math.max(from, operations.at(-1)?.invoked ?? 0) + PAUSE_MAX_MS);
    // A fault of the previous round counts only if it is still in force at this one's first request or fault.
    const faultAt = log.periods.find((period, index) => {
      const previous = log.periods[index - 1];
      return period.from >= from && isFaulty(period) && (previous === undefined || !isFaulty(previous));
    })?.from;
    const requestAt = operations.find(({ invoked }) => invoked >= from)?.invoked;
    const start = Math.min(faultAt ?? end, requestAt ?? end, end) - 1;
    const { routes, takeovers } = this.#tracer.trace;
    const trace = { routes, takeovers: takeovers.filter(({ at }) => at >= start) };
    return { log: logBetween(log, start, end), trace };
  }
}
