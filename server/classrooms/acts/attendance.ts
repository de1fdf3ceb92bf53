import { withoutNumber } from '#shared/classroom/person-name.ts';
import type { Clock } from '../../base/clock.ts';
import type { Connection, PersonId } from '../../clusters/seats/connection.ts';
import { describeError, type Log } from '../../monitoring/log.ts';
import { StoreError } from '../../stores/store.ts';
import type { Lookalike, Roster } from '../state/roster.ts';
import type { Acts } from './acts.ts';
import type { CurrentAct } from './current-act.ts';
import { identityOf, type Applicant, type Joined, type JoinService } from './join-service.ts';

const MINUTE_MS = 60_000;
/** Longer than a phone sleeps during one lecture, and shorter than the time until the next. */
const ABSENT_AFTER_MS = 180 * MINUTE_MS;
const CHECK_EVERY_MS = 5 * MINUTE_MS;
/** The server may take this long to notice that a phone has died. */
const HALF_OPEN_MS = MINUTE_MS;

/** A student who joined while their lookalike still seemed to be connected. `until`: real milliseconds. */
type Successor = { readonly person: PersonId; readonly until: number };

export interface AttendanceDeps {
  readonly roster: Roster;
  readonly acts: Acts;
  readonly act: CurrentAct;
  readonly joinService: JoinService;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Frees the seats of students who have not come today, or who have joined again without their token. They keep their
 * marks, and get a seat if their token returns. A connected student's seat is never freed.
 */
export class Attendance {
  readonly #deps: AttendanceDeps;
  /** Students who have connected since their time was last stored. */
  readonly #arrived = new Set<PersonId>();
  /** Students whose seats are being freed for a lookalike. */
  readonly #replaced = new Set<PersonId>();
  /** By the student whom they may be. */
  readonly #successors = new Map<PersonId, Successor>();
  readonly #cancel: () => void;
  #checking: Promise<void>;

  constructor(deps: AttendanceDeps) {
    this.#deps = deps;
    this.#checking = this.#run(() => this.#releaseSeats());
    this.#cancel = deps.clock.every(CHECK_EVERY_MS, () => {
      this.#checking = this.#run(() => this.#storeTimes().then(() => this.#releaseSeats()));
    });
  }

  /** Seats a browser that has no token, in place of an offline student with its name or ID. Throws StoreError. */
  async join(connection: Connection, ref: string, applicant: Applicant): Promise<Joined> {
    const { roster, act, joinService, clock } = this.#deps;
    const identity = identityOf(applicant);
    const isLocked = act.clusters.every(({ ended, sequencer }) => ended || sequencer.simulation.class.locked);
    const lookalikes = isLocked || roster.findJoin(ref) !== null ? [] : roster.lookalikesOf(identity);
    const offline = this.#findOffline(lookalikes);
    if (offline !== undefined) await this.#replace(offline);
    const joined = await joinService.join(connection, ref, identity);
    const [connected] = lookalikes;
    if (joined.ok && offline === undefined && connected !== undefined) {
      const until = connected.likeness === 'id' ? Infinity : clock.now() + HALF_OPEN_MS;
      this.#successors.set(connected.person, { person: joined.person, until });
    }
    return joined;
  }

  /** A student is connecting. Returns false if they have no seat and cannot be given one right now. */
  async arrive(person: PersonId): Promise<boolean> {
    const { roster, act, joinService, clock } = this.#deps;
    this.#arrived.add(person);
    // A check that is under way may be about to free this seat.
    if (this.#isOverdue(person)) await this.#checking;
    // Two students with one name have different names as long as both are present.
    const lookalikes = roster
      .lookalikesOf(roster.identityOf(person))
      .filter((other) => other.person !== person && other.likeness !== 'numbered-name');
    const offline = this.#findOffline(lookalikes);
    try {
      if (offline !== undefined) await this.#replace(offline);
      return act.seatOf(person) !== null || (await joinService.readmit(person, Math.round(clock.wall())));
    } catch (error) {
      if (error instanceof StoreError) return false;
      throw error;
    }
  }

  /** A student's connection has closed. */
  depart(person: PersonId): void {
    const successor = this.#successors.get(person);
    if (successor === undefined || this.#isConnected(person)) return;
    this.#successors.delete(person);
    const { roster, clock } = this.#deps;
    const isSeated = this.#isConnected(successor.person) && !roster.isUnconfirmed(successor.person);
    if (!isSeated || clock.now() > successor.until) return;
    this.#handOver(person, successor.person).catch((error: unknown) => this.#warn(error));
  }

  /** Frees the seat of everybody who is not connected. Throws StoreError. */
  async releaseOffline(): Promise<void> {
    const { roster, acts } = this.#deps;
    while (acts.isChanging) await acts.settled();
    await acts.seat(() => this.#release(roster.present.filter((person) => this.#isOffline(person))));
  }

  stop(): void {
    this.#cancel();
    this.#successors.clear();
  }

  #findOffline(lookalikes: readonly Lookalike[]): PersonId | undefined {
    return lookalikes.find(({ person }) => this.#isOffline(person) && !this.#replaced.has(person))?.person;
  }

  async #replace(person: PersonId): Promise<void> {
    const { acts } = this.#deps;
    this.#replaced.add(person);
    try {
      while (acts.isChanging) await acts.settled();
      if (this.#isOffline(person)) await acts.seat(() => this.#release([person]));
    } finally {
      this.#replaced.delete(person);
    }
  }

  /** The successor was numbered only because the name seemed to be in use. */
  async #handOver(person: PersonId, successor: PersonId): Promise<void> {
    const { roster } = this.#deps;
    await this.#replace(person);
    const { name } = roster.identityOf(person);
    if (!roster.isPresent(person) && withoutNumber(roster.identityOf(successor).name) === name)
      await roster.rename(successor, name);
  }

  /** The next act must not be dealt while seats are being freed. Whatever is skipped or fails is done by the next check. */
  async #run(task: () => Promise<void>): Promise<void> {
    const { acts, act } = this.#deps;
    if (acts.isChanging || act.ended) return;
    await acts.seat(task).catch((error: unknown) => this.#warn(error));
  }

  #warn(error: unknown): void {
    const { act, log } = this.#deps;
    log.warn({ recording: act.first.cluster.id, ...describeError(error) }, 'cannot store attendance');
  }

  async #storeTimes(): Promise<void> {
    const { roster, clock } = this.#deps;
    const seen = roster.present.filter((person) => this.#isHere(person) || roster.seenAt(person) === null);
    await roster.markSeen(seen, Math.round(clock.wall()));
    for (const person of seen) this.#arrived.delete(person);
  }

  #releaseSeats(): Promise<void> {
    const { present } = this.#deps.roster;
    return this.#release(present.filter((person) => this.#isOverdue(person) && !this.#isHere(person)));
  }

  async #release(absent: readonly PersonId[]): Promise<void> {
    const { roster, act } = this.#deps;
    if (absent.length === 0) return;
    const seats = absent.map((person) => ({ person, seat: act.seatOf(person) }));
    await roster.markAbsent(absent);
    await Promise.all(
      seats.map(async ({ person, seat }) => seat?.seated.clusterRoster.release(person, seat.node)),
    );
  }

  #isHere(person: PersonId): boolean {
    return this.#arrived.has(person) || this.#isConnected(person);
  }

  #isConnected(person: PersonId): boolean {
    return this.#deps.act.seatOf(person)?.seated.cluster.seats.has(person) === true;
  }

  /** An unconfirmed student may still be joining, and otherwise times out. */
  #isOffline(person: PersonId): boolean {
    const { roster } = this.#deps;
    return roster.isPresent(person) && !roster.isUnconfirmed(person) && !this.#isConnected(person);
  }

  #isOverdue(person: PersonId): boolean {
    const { roster, clock } = this.#deps;
    return clock.wall() - (roster.seenAt(person) ?? Infinity) > ABSENT_AFTER_MS;
  }
}
