import * as v from 'valibot';
import { patch } from '#shared/base/delta.ts';
import { WIRE_VERSION } from '#shared/wire/event.ts';
import { SERVER_EVENTS, type Hello, type ServerPayload } from '#shared/wire/events.ts';
import { classOf } from './engine.ts';
import type { Query } from './line.ts';
import { Person } from './person.ts';

/** After this many reports of the clock, a wall mutes its stream for a while. */
const TICKS_BEFORE_MUTE = 300;
const MUTED_MS = 2000;

/** A wall: replays the recording itself, and compares. */
export class Screen extends Person {
  #simulation: ReturnType<typeof classOf> | null = null;
  #now = 0;
  #ticks = 0;
  #classroom: unknown = null;
  /** The recording that is shown. */
  protected recorded = this.room.recording(this.room.id);

  protected override query(): Query {
    return { ...super.query(), classroom: 'deltas' };
  }

  protected hello(): Hello {
    return { wire: WIRE_VERSION, role: 'screen' };
  }

  protected connected(): void {}
  protected handleGone(_reason: string): void {}
  protected refused(_reason: string): void {}

  /** Whether it computes the class: one in each room does, which is enough to compare. */
  protected get simulations(): boolean {
    return true;
  }

  protected heard(event: string, text: string): void {
    const { promises, machine } = this.world;
    if (event === 'recording') {
      const recording = JSON.parse(text) as ServerPayload<'recording'>;
      this.recorded = this.room.recording(recording.header.id);
      promises.shown(this.recorded, recording.entries);
      this.#show(recording.now, this.recorded.keptTo);
      if (this.simulations) this.#simulation = classOf(recording);
    } else if (event === 'entries') {
      const { entries } = JSON.parse(text) as ServerPayload<'entries'>;
      promises.shown(this.recorded, entries);
      for (const entry of entries) this.#simulation?.apply(entry);
    } else if (event === 'classroom') {
      this.#classroom = JSON.parse(text);
    } else if (event === 'classroom-delta') {
      const { delta } = JSON.parse(text) as ServerPayload<'classroom-delta'>;
      this.#classroom = patch(this.#classroom, delta);
      v.parse(SERVER_EVENTS.classroom.schema, this.#classroom);
    } else if (event === 'clock') {
      const { now, digest } = JSON.parse(text) as ServerPayload<'clock'>;
      this.#show(now, this.#now);
      this.#simulation?.advance(now);
      if (++this.#ticks === TICKS_BEFORE_MUTE && this.hello().role === 'screen') void this.#muteForAWhile();
      if (digest === null || this.#simulation === null) return;
      machine.saw('a whole class compared');
      if (this.#simulation.digest() !== digest) promises.break('P7', `${this.name} replayed another class`);
    }
  }

  /** It misses entries meanwhile, and must replay the same class after it has resynced. */
  async #muteForAWhile(): Promise<void> {
    await this.request('mute', {});
    await this.world.machine.wait(MUTED_MS);
    await this.request('resync', {});
  }

  #show(now: number, from: number): void {
    if (now < from) this.world.promises.break('P3', `time went back from ${from} to ${now}`);
    this.#now = now;
    this.recorded.shownTo = Math.max(this.recorded.shownTo, now);
  }
}
