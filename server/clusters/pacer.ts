import { DECISION_WINDOW } from '../../shared/sim/decision.ts';
import type { Clock } from '../clock.ts';
import type { DecisionGate } from './decision-gate.ts';
import type { Sequencer } from './recording/sequencer.ts';

/** Real time that one tick makes up for at most: after a closed lid or a stall the cluster does not race. */
const CATCH_UP_MS = 500;
/** Computing that one tick may do before people's messages get their turn. */
const BUDGET_MS = 40;
/** Virtual time between two looks at the clock. */
const SLICE = 2;
/** How far ahead of the time shown the recording promises, real milliseconds, and when it is renewed. */
const HORIZON_MS = 1500;
const RENEW_MS = 500;

/** How far a step looks for the next event, and in what strides the recording follows. */
const STEP_REACH = 60_000;
const STEP_STRIDE = 1000;

/**
 * Lets virtual time pass with real time, at the class's pace. No moment passes before the recording says
 * that it may have been seen: after a crash the class must not live through it a second time, differently.
 */
export class Pacer {
  readonly #sequencer: Sequencer;
  readonly #clock: Clock;
  readonly #decisions: DecisionGate | null;
  #last: number;
  /** Virtual time that is due, in thousandths of milliseconds. */
  #owed = 0;
  #running = false;
  /** Virtual time beyond which nothing passes; null: as long as people like. */
  #limit: number | null = null;
  #onLimit: () => void = () => undefined;
  #asking = false;
  #computedMs = 0;

  constructor(sequencer: Sequencer, clock: Clock, decisions: DecisionGate | null = null) {
    this.#decisions = decisions;
    this.#sequencer = sequencer;
    this.#clock = clock;
    this.#last = clock.now();
  }

  /** How long the cluster has been computed for in all, real milliseconds. */
  get computedMs(): number {
    return this.#computedMs;
  }

  get running(): boolean {
    return this.#running;
  }

  /** Lets time pass, or stops it when nobody is there. */
  run(running: boolean): void {
    this.#running = running;
    this.#last = this.#clock.now();
    this.#owed = 0;
  }

  /** Lets time pass up to a moment and no further, and calls `onLimit` when it gets there. Null: no limit. */
  setLimit(limit: number | null, onLimit: () => void): void {
    const isNew = limit !== this.#limit;
    this.#limit = limit;
    this.#onLimit = onLimit;
    if (isNew && limit !== null) this.tick();
  }

  /** Lets pass what is due. To be called often, also between the batches of a busy recording. */
  pass(): void {
    const now = this.#clock.now();
    const elapsed = Math.max(0, now - this.#last);
    this.#last = now;
    const { simulation, health } = this.#sequencer;
    if (!this.#running || simulation.class.held || simulation.class.ended || health.kind !== 'well') {
      this.#owed = 0;
      return;
    }
    const pace = simulation.class.pacePerMille;
    this.#owed = Math.min(this.#owed + elapsed * pace, CATCH_UP_MS * pace);
    const due = Math.floor(this.#owed / 1000);
    const end = Math.min(simulation.now + due, simulation.class.horizon, this.#limit ?? Infinity);
    const advanced = end > simulation.now ? this.#advance(end) : 0;
    this.#owed -= advanced * 1000;
    this.#promise(pace);
    if (advanced > 0 && simulation.now === this.#limit) this.#onLimit();
  }

  /** Time does not pass while a line is being written: its entry is stamped with the moment that is now. */
  tick(): void {
    if (!this.#sequencer.busy) this.pass();
  }

  /** The next 100 virtual milliseconds, or up to the next moment at which something happens. */
  async step(by: 'event' | 'frame'): Promise<number> {
    const { simulation } = this.#sequencer;
    const begin = simulation.now;
    if (by === 'frame') {
      if (await this.#extend(begin + 100)) await this.#sequencer.exclusive(() => this.#jump(begin + 100));
      return simulation.now;
    }
    const events = simulation.world.counts.events;
    const quiet = () => simulation.now < begin + STEP_REACH && simulation.world.counts.events === events;
    while (quiet()) {
      if (simulation.now >= simulation.class.horizon && !(await this.#extend(simulation.now + STEP_STRIDE)))
        break;
      const before = simulation.now;
      await this.#sequencer.exclusive(() => {
        const end = Math.min(simulation.class.horizon, begin + STEP_REACH);
        while (simulation.now < end && quiet() && this.#jump(simulation.now + 1));
      });
      if (simulation.now === before) break;
    }
    return simulation.now;
  }

  /** Advances as far as the computing time allows. Returns how far. */
  #advance(end: number): number {
    const { simulation } = this.#sequencer;
    const begin = simulation.now;
    const began = this.#clock.now();
    let now = began;
    while (simulation.now < end && now < began + BUDGET_MS) {
      const next = Math.min(end, simulation.now + SLICE, this.#decisions?.stopAt ?? Infinity);
      if (next <= simulation.now || !this.#jump(next)) break;
      now = this.#clock.now();
    }
    this.#computedMs += now - began;
    return simulation.now - begin;
  }

  /** False when time cannot pass, as after the classroom was stopped. */
  #jump(until: number): boolean {
    if (this.#sequencer.health.kind !== 'well' || until < this.#sequencer.simulation.now) return false;
    try {
      this.#sequencer.simulation.advance(until);
      return true;
    } catch (error) {
      const message = error instanceof Error ? error.message : 'unknown';
      this.#sequencer.stop(`the cluster cannot continue (${message}): the classroom has been stopped`);
      return false;
    }
  }

  #promise(pace: number): void {
    const { simulation } = this.#sequencer;
    if (this.#asking || simulation.class.horizon - simulation.now > Math.ceil((RENEW_MS * pace) / 1000))
      return;
    // A restart continues from the horizon, so the horizon must not pass the limit.
    const until = Math.min(
      simulation.now + Math.ceil((HORIZON_MS * pace) / 1000),
      this.#limit ?? Infinity,
      this.#decisionHorizon(),
    );
    if (until <= simulation.class.horizon) return;
    void this.#extend(until).then((isExtended) => {
      // Limits can be milliseconds apart: waiting a tick for each would slow a busy script down.
      if (isExtended && (this.#limit !== null || this.#decisions !== null)) this.tick();
    });
  }

  /** A decision may open at any moment. So that it outlasts a restart, the horizon moves in steps shorter than its timer. */
  #decisionHorizon(): number {
    if (this.#decisions === null) return Infinity;
    const {
      now,
      class: { horizon },
    } = this.#sequencer.simulation;
    return now < horizon ? horizon : Math.min(now + DECISION_WINDOW - 1, this.#decisions.stopAt);
  }

  async #extend(until: number): Promise<boolean> {
    if (until <= this.#sequencer.simulation.class.horizon) return true;
    this.#asking = true;
    try {
      const answer = await this.#sequencer.submit({ kind: 'horizon', until }, { ref: null, durable: false });
      return answer.ok;
    } catch {
      return false;
    } finally {
      this.#asking = false;
    }
  }
}
