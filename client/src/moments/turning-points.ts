import { assess, type SideReport, type Situation } from '../../../shared/analysis/situation.ts';
import type { Simulation } from '../../../shared/engine/api.ts';
import { sideName } from '../text/faults.ts';
import { turningWords as words } from '../text/moments.ts';
import type { KeyMoment } from './key-moments.ts';

/** How often a cluster of this many nodes is looked at: a look costs as much as its data. Virtual milliseconds. */
const LOOK_EVERY_MS = 250;
const NODES = 20;
/** Replicas that differ for less than this are only waiting for a message. */
const DIVERGED_MS = 1000;

/**
 * Finds turning points that are not single events: a side loses its quorum, both sides accept writes, replicas diverge
 * for good, or they converge again. Pass it the simulation as it advances.
 */
export class TurningPoints {
  #next = 0;
  #without = new Set<string>();
  #isSplit = false;
  #differSince: number | null = null;
  #isDiverged = false;

  /** The turning points since the last look. */
  observe(simulation: Simulation): KeyMoment[] {
    const { now } = simulation;
    if (now < this.#next) return [];
    this.#next = now + LOOK_EVERY_MS * Math.ceil(simulation.header.nodes.length / NODES);
    const situation = assess(simulation);
    return [...this.#quorums(now, situation), ...this.#split(now, situation), ...this.#data(now, situation)];
  }

  #quorums(at: number, { sides }: Situation): KeyMoment[] {
    const without = sides.filter((side) => side.state === 'no-quorum');
    const lost = without.filter((side) => !this.#without.has(keyOf(side)));
    this.#without = new Set(without.map(keyOf));
    return lost.map((side) => ({
      at,
      sign: 'no-quorum',
      node: null,
      text: words.noQuorum(sideName(side), side.text),
    }));
  }

  #split(at: number, { headline, text }: Situation): KeyMoment[] {
    const wasSplit = this.#isSplit;
    this.#isSplit = headline === 'split-brain';
    return this.#isSplit && !wasSplit
      ? [{ at, sign: 'divergence', node: null, text: words.split(text) }]
      : [];
  }

  #data(at: number, { diverged, conflicts }: Situation): KeyMoment[] {
    if (diverged === 0 && conflicts === 0) {
      const wasDiverged = this.#isDiverged;
      this.#isDiverged = false;
      this.#differSince = null;
      return wasDiverged ? [{ at, sign: 'converged', node: null, text: words.converged }] : [];
    }
    this.#differSince ??= at;
    if (this.#isDiverged || at - this.#differSince < DIVERGED_MS) return [];
    this.#isDiverged = true;
    return [{ at: this.#differSince, sign: 'divergence', node: null, text: words.diverged(diverged) }];
  }
}

function keyOf({ nodes }: SideReport): string {
  return nodes.join(' ');
}
