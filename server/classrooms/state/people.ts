import type { NodeId } from '../../../shared/sim/operation.ts';
import type { Lesson } from '../../../shared/teaching/lesson.ts';
import type { Overflow } from '../../../shared/wire/classroom.ts';
import type { PersonId } from '../../clusters/seats/audience.ts';
import { hashSecret, isSecret, newSecret } from '../../secrets.ts';
import type { Store } from '../../stores/store.ts';
import { Ballots } from './question-log.ts';
import { PeopleFile } from './classroom-file.ts';
import type { PeopleList, Place, Student } from './file-format.ts';
import { Played } from './act-history.ts';
import { freeName, isAt, isUnconfirmed } from './student.ts';

/** How many browsers can be blocked. A class that needs more should be locked. */
const BLOCKED_MAX = 1000;
/** New secrets whose answers may be lost before one arrives. */
const OFFERED_MAX = 10;

/**
 * The people of one classroom: who sits where under which name, and what proves it. Whatever changes them throws
 * StoreError where it cannot be written, and then it has not happened.
 */
export class People {
  /** What the classroom plays and has played. */
  readonly played: Played;
  /** What it is asked and was asked. */
  readonly ballots: Ballots;
  readonly #file: PeopleFile;
  /** The number of the last person who came. Nobody is given that of somebody who has left. */
  #count: number;

  private constructor(file: PeopleFile) {
    this.#file = file;
    this.played = new Played(file);
    this.ballots = new Ballots(file);
    const { students, asked } = file.list;
    const voters = asked.flatMap(({ votes }) => votes.flatMap((vote) => Object.keys(vote)));
    this.#count = Math.max(0, ...[...students.keys(), ...voters].map((id) => Number(id.slice(1))));
  }

  /** People of a new classroom, which begins with one cluster. They are on no disk before `save`. */
  static create(
    store: Store,
    id: string,
    code: string,
    overflow: Overflow = 'refuse',
    lesson: Lesson | null = null,
  ): { people: People; secret: string } {
    const secret = newSecret(32);
    const file = new PeopleFile(store, id, {
      code,
      secret: hashSecret(secret),
      offered: [],
      namesShown: false,
      joinUrl: null,
      acts: [{ clusters: [id], overflow, ref: null, results: null }],
      asked: [],
      lesson: lesson === null ? null : { lesson, point: -1 },
      students: new Map(),
      blocked: new Set(),
    });
    return { people: new People(file), secret };
  }

  /** The people beside a recording; null when they were forgotten, or when the file is not one of ours. */
  static async load(store: Store, id: string): Promise<People | null> {
    const file = await PeopleFile.load(store, id);
    return file === null ? null : new People(file);
  }

  /** The code that leads to a recording, also where a newer version has written its people down. Null for none. */
  static codeOf(store: Store, id: string): Promise<string | null> {
    return PeopleFile.codeOf(store, id);
  }

  /** The classroom's id: that of its first recording. */
  get id(): string {
    return this.#file.id;
  }

  get code(): string {
    return this.#file.list.code;
  }

  /** What the instructor has chosen for other screens. */
  get shown(): Pick<PeopleList, 'namesShown' | 'joinUrl'> {
    return this.#file.list;
  }

  /** The lesson that is given, and which of its points has begun, from 0; -1 before the first. */
  get lesson(): PeopleList['lesson'] {
    return this.#file.list.lesson;
  }

  /** A point of the lesson begins. */
  beginPoint(point: number): Promise<void> {
    return this.#file.change((list) =>
      list.lesson === null ? list : { ...list, lesson: { ...list.lesson, point } },
    );
  }

  get all(): PersonId[] {
    return [...this.#file.list.students.keys()];
  }

  /** Everybody who sits in a cluster, or at one node of it, in the order in which they came to the classroom. */
  at(cluster: string, node?: NodeId): PersonId[] {
    const found: PersonId[] = [];
    for (const [person, { places }] of this.#file.list.students) {
      const place = places.at(-1);
      if (place?.cluster === cluster && (node === undefined || place.node === node)) found.push(person);
    }
    return found;
  }

  placeOf(person: PersonId): Place | null {
    return this.#file.list.students.get(person)?.places.at(-1) ?? null;
  }

  nameOf(person: PersonId): string | null {
    return this.#file.list.students.get(person)?.name ?? null;
  }

  /** Whether this is the instructor's secret, or a newer one that nobody has used yet. */
  isInstructor(secret: string): boolean {
    const { secret: used, offered } = this.#file.list;
    return [used, ...offered].some((hash) => isSecret(secret, hash));
  }

  isBlocked(token: string): boolean {
    return this.#file.list.blocked.has(hashSecret(token));
  }

  /** Whose browser has this token. */
  find(token: string): PersonId | null {
    const hash = hashSecret(token);
    return this.#studentWhere((student) => student.token === hash);
  }

  /** Whoever came in by the `join` of this reference, while their browser has not confirmed it. */
  findJoin(ref: string): PersonId | null {
    const hash = hashSecret(ref);
    return this.#studentWhere((student) => student.ref === hash);
  }

  /** Whether their browser has not said yet that it has its token. */
  isUnconfirmed(person: PersonId): boolean {
    return isUnconfirmed(this.#file.list.students.get(person));
  }

  /** Writes the file of a new classroom. */
  save(): Promise<void> {
    return this.#file.change((list) => ({ ...list }));
  }

  /** Another secret for the instructor. The one before stays good until `useSecret` shows that this one arrived. */
  async offerSecret(): Promise<string> {
    const secret = newSecret(32);
    const hash = hashSecret(secret);
    await this.#file.change((list) => ({
      ...list,
      offered: [...list.offered, hash].slice(-OFFERED_MAX),
    }));
    return secret;
  }

  /** Somebody has come in with this secret: if it is a new one, those before it are worth nothing from now on. */
  async useSecret(secret: string): Promise<void> {
    const hash = hashSecret(secret);
    await this.#file.change((list) => {
      const place = list.offered.indexOf(hash);
      // One that was made later may be on its way to the instructor.
      return place < 0 ? list : { ...list, secret: hash, offered: list.offered.slice(place + 1) };
    });
  }

  show(changes: Partial<People['shown']>): Promise<void> {
    return this.#file.change((list) => ({ ...list, ...changes }));
  }

  /**
   * Seats whoever asked to join with that reference, under the name they want or one that is still free. `shares`:
   * others may sit there as well.
   */
  async sit(
    place: Place,
    wanted: string,
    ref: string,
    shares = false,
  ): Promise<{ person: PersonId; token: string }> {
    const person = `p${++this.#count}`;
    const token = newSecret(16);
    const hashes = { token: hashSecret(token), ref: hashSecret(ref) };
    await this.#file.change((list) => {
      // A server that died before the recording had the seat may have left one behind: for the same reference, or there.
      const students = new Map(
        [...list.students].filter(([, other]) => other.ref !== hashes.ref && (shares || !isAt(other, place))),
      );
      students.set(person, { ...freeName(wanted, students), ...hashes, places: [place] });
      return { ...list, students };
    });
    return { person, token };
  }

  /** Another token for somebody, the one before is worth nothing any more. Null: they have left. */
  async renew(person: PersonId): Promise<string | null> {
    const token = newSecret(16);
    const renewed = await this.#changeStudent(person, (student) => ({
      ...student,
      token: hashSecret(token),
    }));
    return renewed ? token : null;
  }

  /** Their browser has its token. */
  async confirm(person: PersonId): Promise<void> {
    await this.#changeStudent(person, (student) =>
      isUnconfirmed(student) ? { ...student, ref: null } : student,
    );
  }

  /** The name that somebody has from now on: the one they want, or one like it that is free. Null: they have left. */
  async rename(person: PersonId, wanted: string): Promise<string | null> {
    let name = wanted;
    const renamed = await this.#changeStudent(person, (student, others) => {
      const free = freeName(wanted, others);
      name = free.name;
      return { ...student, ...free };
    });
    return renamed ? name : null;
  }

  /** Lets somebody go. False when they had left. */
  async stand(person: PersonId, blocked = false): Promise<boolean> {
    let stood = false;
    await this.#file.change((list) => {
      const student = list.students.get(person);
      stood = student !== undefined;
      if (student === undefined) return list;
      const students = new Map(list.students);
      students.delete(person);
      const tokens = blocked ? [...list.blocked, student.token].slice(-BLOCKED_MAX) : list.blocked;
      return { ...list, students, blocked: new Set(tokens) };
    });
    return stood;
  }

  /** How many browsers may not join again. */
  get blocked(): number {
    return this.#file.list.blocked.size;
  }

  /** Lets everybody join again who was blocked. */
  async admit(): Promise<void> {
    await this.#file.change((list) => (list.blocked.size === 0 ? list : { ...list, blocked: new Set() }));
  }

  /** Lets somebody go whose browser has never confirmed its seat. False when it has, or they had left. */
  giveUp(person: PersonId): Promise<boolean> {
    const absent = this.#file.list.students.get(person);
    // Whoever has just asked for the seat again is not absent any more.
    return this.#changeStudent(person, (student) =>
      student === absent && isUnconfirmed(student) ? null : student,
    );
  }

  /** Writes what waits, and takes no change any more: the file may be another's from now on. */
  close(): Promise<void> {
    return this.#file.close();
  }

  #studentWhere(fits: (student: Student) => boolean): PersonId | null {
    for (const [person, student] of this.#file.list.students) if (fits(student)) return person;
    return null;
  }

  /** Replaces somebody, or removes them where `edit` gives null. False when that changes nothing. */
  async #changeStudent(
    person: PersonId,
    edit: (student: Student, others: PeopleList['students']) => Student | null,
  ): Promise<boolean> {
    let changed = false;
    await this.#file.change((list) => {
      const student = list.students.get(person);
      const others = new Map(list.students);
      others.delete(person);
      const edited = student === undefined ? undefined : edit(student, others);
      changed = edited !== student;
      if (!changed) return list;
      return { ...list, students: edited ? new Map(list.students).set(person, edited) : others };
    });
    return changed;
  }
}
