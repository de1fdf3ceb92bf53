import { classroomOf } from '#shared/classroom/recording-id.ts';
import { DateCheck } from './date-check.ts';
import { ClassroomFile } from '#server/classrooms/state/classroom-file.ts';
import type { ClassroomState } from '#server/classrooms/state/classroom-state.ts';
import { withoutRecords } from '#server/classrooms/state/marks/marking.ts';
import { eraseAttendance } from '#server/classrooms/state/meetings/meeting-log.ts';
import { Draining, ServedElsewhere } from '#server/registry/not-now.ts';
import type { Registry } from '#server/registry/registry.ts';
import type { Clock } from '#server/base/clock.ts';
import {
  durationOf,
  expiryOf,
  retentionFactsIn,
  usageByClass,
  type ClassUsage,
  type RetentionPolicy,
} from './expiry.ts';
import { describeError, type Log } from '#server/monitoring/log.ts';
import { isId } from '#server/stores/recording-name.ts';
import type { StoredRecording } from '#server/stores/store.ts';

const DAY_MS = 24 * 3600 * 1000;
/** How long an expired recording can still be restored. */
const SET_ASIDE_DAYS = 7;

export interface RetentionDeps {
  readonly registry: Registry;
  readonly clock: Clock;
  readonly log: Log;
  readonly policy: RetentionPolicy;
}

/**
 * Expires old recordings. Their age depends on the machine's date, which may be wrong at boot. So they are set aside
 * before deletion, and none is set aside while the date is in doubt. People's names are removed at once.
 */
export class Retention {
  readonly #deps: RetentionDeps;
  readonly #dateCheck: DateCheck;
  /** The stamps of old classes that never expire, so that a sweep need not parse thousands of unchanged files again. */
  readonly #permanent = new Map<string, string>();
  #warned = false;

  constructor(deps: RetentionDeps) {
    this.#deps = deps;
    this.#dateCheck = new DateCheck(deps.clock);
  }

  async sweep(): Promise<void> {
    const { clock, registry, log, policy } = this.#deps;
    const { days } = policy.unjoined;
    const { store } = registry;
    const now = clock.wall();
    if (days === 0) {
      // This setting is chosen for privacy, so neither setting aside nor a doubtful date may extend the hour.
      const deleted = await this.#takeExpired(now, (id, isLast) => store.remove(id, isLast));
      for (const { id } of await store.aside.list()) await store.aside.remove(id);
      if (deleted > 0) {
        log.warn({ recordings: deleted }, 'deleted recordings older than an hour');
        await store.purgeErased?.();
      }
      return;
    }
    const [stored, aside] = [await store.list(), await store.aside.list()];
    const written = [...stored, ...aside].map(({ touched }) => touched);
    if (this.#dateCheck.isDoubtful(written, days * DAY_MS)) {
      if (!this.#warned) {
        const facts = { date: new Date(now).toISOString(), recordings: stored.length };
        log.warn(facts, 'the system date is far from that of the newest recording; retention is paused');
      }
      this.#warned = true;
      return;
    }
    await this.#renew(stored, now);
    const taken = await this.#takeExpired(now, (id, isLast) => this.#setAside(id, isLast, now));
    if (taken > 0) {
      const facts = { recordings: taken, deletedInDays: SET_ASIDE_DAYS };
      log.warn(facts, 'expired recordings were set aside');
      await store.purgeErased?.();
    }
    await this.#tidySetAside(now);
  }

  /** Removes the recordings of expired classes. `isLast`: the class has no other recording left. Returns how many. */
  async #takeExpired(now: number, take: (id: string, isLast: boolean) => Promise<void>): Promise<number> {
    const { registry, log } = this.#deps;
    let count = 0;
    const classes = usageByClass(await registry.store.list());
    const ids = new Set(classes.map(({ id }) => id));
    for (const id of this.#permanent.keys()) if (!ids.has(id)) this.#permanent.delete(id);
    for (const usage of classes) {
      if ((await this.#statusOf(usage, now)) !== 'expired') continue;
      for (const { id } of usage.recordings) {
        if ((registry.classroomOf(id)?.act.connected ?? 0) > 0) break;
        try {
          await registry.remove(id, take);
          count++;
        } catch (error) {
          if (error instanceof Draining) throw error;
          // Another server has the class open.
          if (error instanceof ServedElsewhere) break;
          // One file that cannot be removed must not block the others.
          log.error({ recording: id, ...describeError(error) }, 'cannot remove an expired recording');
        }
      }
    }
    return count;
  }

  async #statusOf({ id, touched }: ClassUsage, now: number): Promise<'kept' | 'expired' | 'unknown'> {
    const { registry, policy, log } = this.#deps;
    const age = now - touched;
    if (age <= durationOf(policy.unjoined.days)) return 'kept';
    // Past the operator's limit, not even an unreadable file keeps a class.
    if (policy.joined !== null && age > durationOf(policy.joined.maxDays)) return 'expired';
    try {
      const stamp = await registry.store.stamp(id);
      if (this.#permanent.get(id) === stamp) return 'kept';
      const expiry = expiryOf(touched, retentionFactsIn(await registry.store.readSide(id), id), policy);
      if (expiry === null) this.#permanent.set(id, stamp);
      return expiry !== null && expiry.expires < now ? 'expired' : 'kept';
    } catch (error) {
      log.error(
        { classroom: id, ...describeError(error) },
        'cannot read how long a class is to be kept; keeping it',
      );
      return 'unknown';
    }
  }

  /** A recording last written before it was opened had a wrong date, and counts as written today. */
  async #renew(stored: readonly StoredRecording[], now: number): Promise<void> {
    const { registry, log } = this.#deps;
    let count = 0;
    for (const { id, touched } of stored) {
      const opened = openedOn(id);
      if (opened === null || touched >= opened - DAY_MS) continue;
      await registry.store.aside.renew(id, now);
      count++;
    }
    if (count > 0)
      log.warn({ recordings: count }, 'reset the age of recordings written under a wrong system date');
  }

  async #setAside(id: string, isLast: boolean, now: number): Promise<void> {
    const { store } = this.#deps.registry;
    const people = await ClassroomFile.load(store, id);
    // The class can still resume if restored, but names and IDs are not kept any longer.
    await people?.change(withoutNames);
    await store.aside.put(id, isLast ? (people === null ? 'deleted' : 'with it') : 'stays', now);
  }

  async #tidySetAside(now: number): Promise<void> {
    const { registry, log } = this.#deps;
    const { store } = registry;
    const aside = await store.aside.list();
    if (aside.length === 0) return;
    const active = new Map(usageByClass(await store.list()).map((usage) => [usage.id, usage]));
    let [deleted, misdated, kept] = [0, 0, 0];
    for (const { id, touched } of aside) {
      const rest = active.get(classroomOf(id));
      // A crash can leave a class partly set aside. If it has been used since, it needs all its recordings.
      const isKept =
        rest === undefined ? await this.#neverExpires(id) : (await this.#statusOf(rest, now)) === 'kept';
      if (isKept) {
        await store.aside.restore(id, now);
        kept++;
      } else if (touched > now + DAY_MS) {
        // A set-aside time in the future can only come from a wrong date.
        await store.aside.restore(id, now);
        misdated++;
      } else if (rest === undefined && touched < now - SET_ASIDE_DAYS * DAY_MS) {
        await store.aside.remove(id);
        deleted++;
      }
    }
    if (kept + misdated > 0) await registry.rescan();
    if (kept > 0) log.warn({ recordings: kept }, 'restored recordings of classes that are no longer expired');
    if (misdated > 0)
      log.warn({ recordings: misdated }, 'restored recordings that were set aside under a wrong system date');
    if (deleted > 0) {
      log.warn({ recordings: deleted }, 'deleted recordings that were set aside a week ago');
      await store.purgeErased?.();
    }
  }

  /** Whether a recording was set aside under a limit that no longer exists. */
  async #neverExpires(recording: string): Promise<boolean> {
    const { registry, policy } = this.#deps;
    if (policy.joined !== null || !isId(recording)) return false;
    const id = classroomOf(recording);
    // The classroom file comes back with the first recording.
    const file = (await registry.store.aside.readSide(id)) ?? (await registry.store.readSide(id));
    return retentionFactsIn(file, id).wasJoined;
  }
}

function withoutNames(list: ClassroomState): ClassroomState {
  const students = [...list.students].map(
    ([person, student]) =>
      [person, { ...student, name: '', studentId: undefined, storyKey: undefined }] as const,
  );
  const marking = withoutRecords(list.marking, () => true);
  return { ...eraseAttendance(list, () => true), marking, students: new Map(students), former: new Map() };
}

/** The day a recording was opened, in wall-clock milliseconds. Null if its ID has no date. */
function openedOn(recording: string): number | null {
  const day = Date.parse(recording.slice(0, 10));
  return Number.isNaN(day) ? null : day;
}
