import { classroomOf } from '../shared/classroom/recording-id.ts';
import { Calendar } from './calendar.ts';
import { ClassroomFile } from './classrooms/state/classroom-file.ts';
import type { ClassroomState } from './classrooms/state/classroom-state.ts';
import { Draining, ServedElsewhere } from './registry/not-now.ts';
import type { Registry } from './registry/registry.ts';
import type { Clock } from './clock.ts';
import { describeError, type Log } from './log.ts';
import type { StoredRecording } from './stores/store.ts';

const HOUR_MS = 3600 * 1000;
const DAY_MS = 24 * HOUR_MS;
/** How long a recording can be brought back after its time was over. */
const SET_ASIDE_DAYS = 7;

export interface RetentionParts {
  readonly registry: Registry;
  readonly clock: Clock;
  readonly log: Log;
  readonly days: number;
}

/**
 * Ends the time of old recordings. Only the date tells how old one is, and a machine may start with a wrong one: so
 * recordings are set aside first, and none is while the date is in doubt. Their names go at once.
 */
export class Retention {
  readonly #parts: RetentionParts;
  readonly #calendar: Calendar;
  #warned = false;

  constructor(parts: RetentionParts) {
    this.#parts = parts;
    this.#calendar = new Calendar(parts.clock);
  }

  async sweep(): Promise<void> {
    const { clock, registry, log, days } = this.#parts;
    const { store } = registry;
    const now = clock.wall();
    if (days === 0) {
      // Chosen for privacy: no way back and no doubt may lengthen the hour that was promised.
      const deleted = await this.#take(now - HOUR_MS, (id, isLast) => store.remove(id, isLast));
      for (const { id } of await store.aside.list()) await store.aside.remove(id);
      if (deleted > 0) log.warn({ recordings: deleted }, 'recordings older than an hour were deleted');
      return;
    }
    const [kept, aside] = [await store.list(), await store.aside.list()];
    const written = [...kept, ...aside].map(({ touched }) => touched);
    if (this.#calendar.isDoubtful(written, days * DAY_MS)) {
      if (!this.#warned) {
        const facts = { date: new Date(now).toISOString(), recordings: kept.length };
        log.warn(facts, 'the date is far from that of the newest recording: no recording is deleted');
      }
      this.#warned = true;
      return;
    }
    await this.#renew(kept, now);
    const taken = await this.#take(now - days * DAY_MS, (id, isLast) => this.#setAside(id, isLast, now));
    if (taken > 0) {
      const facts = { recordings: taken, deletedInDays: SET_ASIDE_DAYS };
      log.warn(facts, 'recordings older than RETENTION_DAYS were set aside');
    }
    await this.#tidySetAside(now);
  }

  /**
   * Takes away the recordings of classrooms that were last written to before a time, but for those of people who are here.
   * `isLast`: no other recording of the classroom is left.
   */
  async #take(before: number, take: (id: string, isLast: boolean) => Promise<void>): Promise<number> {
    const { registry, log } = this.#parts;
    const stored = await registry.store.list();
    const used = new Map<string, number>();
    for (const { id, touched } of stored) {
      const classroom = classroomOf(id);
      used.set(classroom, Math.max(touched, used.get(classroom) ?? 0));
    }
    let count = 0;
    for (const { id } of stored) {
      const isUsed = (used.get(classroomOf(id)) ?? 0) >= before;
      if (isUsed || (registry.classroomOf(id)?.connected ?? 0) > 0) continue;
      try {
        await registry.remove(id, take);
        count++;
      } catch (error) {
        if (error instanceof Draining) throw error;
        // Somebody is in it.
        if (error instanceof ServedElsewhere) continue;
        // One that the disk holds on to must not keep the others here.
        log.error({ recording: id, ...describeError(error) }, 'an old recording cannot be taken away');
      }
    }
    return count;
  }

  /** Recordings that were written to before they were opened, by a date that was wrong, count as of today. */
  async #renew(kept: readonly StoredRecording[], now: number): Promise<void> {
    const { registry, log } = this.#parts;
    let count = 0;
    for (const { id, touched } of kept) {
      const opened = openedOn(id);
      if (opened === null || touched >= opened - DAY_MS) continue;
      await registry.store.aside.renew(id, now);
      count++;
    }
    if (count > 0)
      log.warn({ recordings: count }, 'recordings that a wrong date had made old count as of today');
  }

  async #setAside(id: string, isLast: boolean, now: number): Promise<void> {
    const { store } = this.#parts.registry;
    const people = await ClassroomFile.load(store, id);
    // Its class can still go on when it is brought back, but nobody's name is kept for longer.
    await people?.change(withoutNames);
    await store.aside.put(id, isLast ? (people === null ? 'deleted' : 'with it') : 'stays', now);
  }

  async #tidySetAside(now: number): Promise<void> {
    const { registry, log } = this.#parts;
    let [deleted, back] = [0, 0];
    for (const { id, touched } of await registry.store.aside.list()) {
      if (touched > now + DAY_MS) {
        // Only a wrong date can have set it aside tomorrow.
        await registry.store.aside.bringBack(id, now);
        back++;
      } else if (touched < now - SET_ASIDE_DAYS * DAY_MS) {
        await registry.store.aside.remove(id);
        deleted++;
      }
    }
    if (back > 0) log.warn({ recordings: back }, 'recordings that a wrong date had set aside are back');
    if (deleted > 0) log.warn({ recordings: deleted }, 'recordings that were set aside are deleted');
  }
}

function withoutNames(list: ClassroomState): ClassroomState {
  const students = [...list.students].map(([person, student]) => [person, { ...student, name: '' }] as const);
  return { ...list, students: new Map(students) };
}

/** The day on which a recording was opened, calendar milliseconds; null where its id does not say. */
function openedOn(recording: string): number | null {
  const day = Date.parse(recording.slice(0, 10));
  return Number.isNaN(day) ? null : day;
}
