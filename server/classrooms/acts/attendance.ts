import type { Clock } from '../../base/clock.ts';
import type { PersonId } from '../../clusters/seats/connection.ts';
import { describeError, type Log } from '../../monitoring/log.ts';
import { StoreError } from '../../stores/store.ts';
import type { Roster } from '../state/roster.ts';
import type { Acts } from './acts.ts';
import type { CurrentAct } from './current-act.ts';
import type { JoinService } from './join-service.ts';

const MINUTE_MS = 60_000;
/** Longer than a phone sleeps during one lecture, and shorter than the time until the next. */
const ABSENT_AFTER_MS = 180 * MINUTE_MS;
const CHECK_EVERY_MS = 5 * MINUTE_MS;

export interface AttendanceDeps {
  readonly roster: Roster;
  readonly acts: Acts;
  readonly act: CurrentAct;
  readonly joinService: JoinService;
  readonly clock: Clock;
  readonly log: Log;
}

/** Frees the seats of students who have not come today. They keep their names and marks, and get a seat when they return. */
export class Attendance {
  readonly #deps: AttendanceDeps;
  /** Students who have connected since their time was last stored. */
  readonly #arrived = new Set<PersonId>();
  readonly #cancel: () => void;
  #checking: Promise<void>;

  constructor(deps: AttendanceDeps) {
    this.#deps = deps;
    this.#checking = this.#run(() => this.#releaseSeats());
    this.#cancel = deps.clock.every(CHECK_EVERY_MS, () => {
      this.#checking = this.#run(() => this.#storeTimes().then(() => this.#releaseSeats()));
    });
  }

  /** A student is connecting. Returns false if they have no seat and cannot be given one right now. */
  async arrive(person: PersonId): Promise<boolean> {
    const { act, joinService, clock } = this.#deps;
    this.#arrived.add(person);
    // A check that is under way may be about to free this seat.
    if (this.#isOverdue(person)) await this.#checking;
    try {
      return act.seatOf(person) !== null || (await joinService.readmit(person, Math.round(clock.wall())));
    } catch (error) {
      if (error instanceof StoreError) return false;
      throw error;
    }
  }

  stop(): void {
    this.#cancel();
  }

  /** The next act must not be dealt while seats are being freed. Whatever is skipped or fails is done by the next check. */
  async #run(task: () => Promise<void>): Promise<void> {
    const { acts, act, log } = this.#deps;
    if (acts.isChanging || act.ended) return;
    await acts.seat(task).catch((error: unknown) => {
      log.warn({ recording: act.first.cluster.id, ...describeError(error) }, 'cannot store attendance');
    });
  }

  async #storeTimes(): Promise<void> {
    const { roster, clock } = this.#deps;
    const seen = roster.present.filter((person) => this.#isHere(person) || roster.seenAt(person) === null);
    await roster.markSeen(seen, Math.round(clock.wall()));
    for (const person of seen) this.#arrived.delete(person);
  }

  async #releaseSeats(): Promise<void> {
    const { roster, act } = this.#deps;
    const absent = roster.present.filter((person) => this.#isOverdue(person) && !this.#isHere(person));
    if (absent.length === 0) return;
    const seats = absent.map((person) => ({ person, seat: act.seatOf(person) }));
    await roster.markAbsent(absent);
    await Promise.all(
      seats.map(async ({ person, seat }) => seat?.seated.clusterRoster.release(person, seat.node)),
    );
  }

  #isHere(person: PersonId): boolean {
    return (
      this.#arrived.has(person) || this.#deps.act.seatOf(person)?.seated.cluster.seats.has(person) === true
    );
  }

  #isOverdue(person: PersonId): boolean {
    const { roster, clock } = this.#deps;
    return clock.wall() - (roster.seenAt(person) ?? Infinity) > ABSENT_AFTER_MS;
  }
}
