import type { Simulation } from '#shared/engine/api.ts';
import { isClassSized } from '#shared/round/class-size.ts';

const SMALL_CLUSTER_MAX = 100;
/** How long a peak outlasts the last request or the heal, and the longest delay. Virtual milliseconds. */
const SETTLE_MS = 8000;
const DEFERRAL_MAX_MS = 120_000;

/**
 * Defers work on the whole state while a large class paints. With the messages that a partition queues, such work would
 * stop the class for a second.
 */
export class PeakLoadGate {
  #closedAt: number | null = null;

  /** Call it when the work is due, and do the work if it returns true. */
  admits(simulation: Simulation): boolean {
    this.#closedAt ??= simulation.now;
    if (isAtPeak(simulation) && simulation.now - this.#closedAt < DEFERRAL_MAX_MS) return false;
    this.#closedAt = null;
    return true;
  }
}

function isAtPeak({ header, now, world: { wholeSince, operations } }: Simulation): boolean {
  if (header.nodes.length <= SMALL_CLUSTER_MAX || !isClassSized(header)) return false;
  return now - Math.max(wholeSince ?? now, operations.at(-1)?.invoked ?? 0) < SETTLE_MS;
}
