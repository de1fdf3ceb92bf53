import { NO_NARRATIVE, type Narrative } from '#shared/analysis/narrative/model.ts';
import { narrate } from '#shared/analysis/narrative/narrate.ts';
import type { ClusterStatus } from '#shared/analysis/situation.ts';
import type { Simulation } from '#shared/engine/api.ts';

/** A shorter interruption loses nothing of the narrative. Virtual milliseconds. */
const GAP_MS = 1000;

/** The narrative of a running cluster. */
export class LiveNarrative {
  current: Narrative = $state.raw(NO_NARRATIVE);
  /** The network was cut or healed while this page was closed, hidden or offline. */
  hasGap = $state(false);
  /** The virtual time up to which it is told. A resync replays some of the run, which must not be told twice. */
  #until = 0;
  #wholeSince: number | null = 0;
  #wasInterrupted = true;

  /** The page is skipping a part of the run. */
  interrupt(): void {
    this.#wasInterrupted = true;
  }

  observe(simulation: Simulation, situation: ClusterStatus): void {
    const { now, world } = simulation;
    if (now < this.#until) return;
    const hasSkipped = this.#wasInterrupted && now - this.#until > GAP_MS;
    if (hasSkipped && world.wholeSince !== this.#wholeSince) this.hasGap = true;
    this.#wasInterrupted = false;
    this.#until = now;
    this.#wholeSince = world.wholeSince;
    this.current = narrate(this.current, simulation, situation);
  }

  /** Continues from the narrative of the whole recording. */
  backfill({ narrative, until }: { readonly narrative: Narrative; readonly until: number }): void {
    this.current = narrative;
    this.#until = until;
    this.hasGap = false;
  }
}
