import type { Table } from '#shared/base/table.ts';
import { skeletonOf } from '#shared/classroom/lookalikes.ts';
import { uniqueName } from './names.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { votesOfPresent } from '#shared/teaching/questions/question-events.ts';
import type { PersonId } from '../../clusters/seats/connection.ts';
import { hashSecret, newSecret } from '../../base/secrets.ts';
import type { ClassroomFile } from './classroom-file.ts';
import type { ClassroomState, FormerStudent, NodeAddress, Student } from './classroom-state.ts';
import { eraseStudent, withdrawStudent } from './departures.ts';
import { LIKENESSES, likenessOf, type Identity, type Likeness } from './likeness.ts';
import { participantsOf } from './participants.ts';
import { presenceIn } from './presence.ts';

/** How many browsers can be blocked. A class that needs more should be locked. */
const BLOCKED_MAX = 1000;

export type { Identity };

/** A present student whom an arriving one resembles. */
export type Lookalike = { readonly person: PersonId; readonly likeness: Likeness };

/** `blocks`: their browser cannot join again. */
export type Departure = { readonly keepsMarks: boolean; readonly blocks?: boolean };

type Students = ClassroomState['students'];

/** The students who are present: all of them, and by cluster and node. */
type PlaceIndex = {
  readonly present: PersonId[];
  readonly clusters: Map<string, { readonly all: PersonId[]; readonly byNode: Map<NodeId, PersonId[]> }>;
};

/** The students: who sits where under which name, and the token that proves it. */
export class Roster {
  readonly #file: ClassroomFile;
  /** The highest person number so far. The number of someone who has left is never reused. */
  #count: number;
  #index: { readonly of: Students; readonly byPlace: PlaceIndex } | null = null;
  /** The students by the hash of their token. */
  #tokens: { readonly of: Students; readonly people: ReadonlyMap<string, PersonId> } | null = null;

  constructor(file: ClassroomFile) {
    this.#file = file;
    const { students, former, questions, acts } = file.state;
    const voters = questions.asked.flatMap(({ votes }) => votes.flatMap((round) => Object.keys(round)));
    const participants = acts.flatMap(participantsOf).flatMap(({ people }) => people);
    this.#count = [...students.keys(), ...former.keys(), ...voters, ...participants].reduce(
      (max, id) => Math.max(max, numberOf(id)),
      0,
    );
  }

  get all(): PersonId[] {
    return [...this.#students.keys()];
  }

  /** Everyone in the class and those who left marks behind, in the order in which they joined. */
  get withFormer(): PersonId[] {
    return [...this.all, ...this.#file.state.former.keys()].sort((a, b) => numberOf(a) - numberOf(b));
  }

  /** Everyone who is not absent. */
  get present(): readonly PersonId[] {
    return this.#byPlace.present;
  }

  /** How many are present. */
  get size(): number {
    return this.present.length;
  }

  /** How many browsers may not join again. */
  get blocked(): number {
    return this.#file.state.blocked.size;
  }

  has(person: PersonId): boolean {
    return this.#students.has(person);
  }

  isPresent(person: PersonId): boolean {
    return presenceIn(this.#file.state)(person);
  }

  /** The entries of an open vote that count. */
  votesOfPresent<T>(byPerson: Readonly<Table<T>>): Table<T> {
    return votesOfPresent(byPerson, presenceIn(this.#file.state));
  }

  /** The present students who may be this one on another device, the likeliest first. */
  lookalikesOf(identity: Identity): Lookalike[] {
    const found: Lookalike[] = [];
    for (const [person, student] of this.#students) {
      const likeness = student.absent === true ? null : likenessOf(identity, student);
      if (likeness !== null) found.push({ person, likeness });
    }
    return found.sort((a, b) => LIKENESSES.indexOf(a.likeness) - LIKENESSES.indexOf(b.likeness));
  }

  identityOf(person: PersonId): Identity {
    const { name = '', studentId } = this.#recordOf(person) ?? {};
    return studentId === undefined ? { name } : { name, studentId };
  }

  /** Whether someone had left when the question with this index was asked. */
  leftBefore(person: PersonId, question: number): boolean {
    return question >= (this.#file.state.former.get(person)?.questionsAsked ?? Infinity);
  }

  /** How many questions had been asked when someone last joined. They may have answered those in an earlier seat. */
  questionsBefore(person: PersonId): number {
    const student = this.#recordOf(person);
    if (student?.questionsBefore !== undefined) return student.questionsBefore;
    // Older releases did not store it, but they did store when an earlier seat was left.
    const earlier = [...this.#file.state.former].findLast(
      ([other, { name }]) => name === student?.name && numberOf(other) < numberOf(person),
    );
    return earlier?.[1].questionsAsked ?? 0;
  }

  /** Everybody who sits in a cluster, or at one of its nodes, in the order in which they joined. */
  at(cluster: string, node?: NodeId): readonly PersonId[] {
    const seated = this.#byPlace.clusters.get(cluster);
    return (node === undefined ? seated?.all : seated?.byNode.get(node)) ?? [];
  }

  /** Where someone has sat, act by act; empty once they are erased. */
  placesOf(person: PersonId): readonly NodeAddress[] {
    return this.#recordOf(person)?.places ?? [];
  }

  clustersOf(person: PersonId): string[] {
    return this.placesOf(person).map(({ cluster }) => cluster);
  }

  /** Null for someone who is absent or has left. */
  placeOf(person: PersonId): NodeAddress | null {
    const student = this.#students.get(person);
    return student?.absent === true ? null : (student?.places.at(-1) ?? null);
  }

  seenAt(person: PersonId): number | null {
    return this.#students.get(person)?.seenAt ?? null;
  }

  nameOf(person: PersonId): string | null {
    return this.#recordOf(person)?.name ?? null;
  }

  studentIdOf(person: PersonId): string | undefined {
    return this.#recordOf(person)?.studentId;
  }

  isBlocked(token: string): boolean {
    return this.#file.state.blocked.has(hashSecret(token));
  }

  /** Whose browser has this token. */
  find(token: string): PersonId | null {
    if (this.#tokens?.of !== this.#students) {
      const people = new Map([...this.#students].map(([person, student]) => [student.token, person]));
      this.#tokens = { of: this.#students, people };
    }
    return this.#tokens.people.get(hashSecret(token)) ?? null;
  }

  /** Whose story this key opens, even if they have left. */
  findStoryKey(key: string): PersonId | null {
    const hash = hashSecret(key);
    const everybody = [...this.#students, ...this.#file.state.former];
    return everybody.find(([, { storyKey }]) => storyKey === hash)?.[0] ?? null;
  }

  /**
   * Returns the key of the link to a student's story, or null if the token is nobody's. The key is a one-way function
   * of the token and the number of revoked links, so asking again gives the same link although only its hash is stored.
   */
  async issueStoryKey(token: string): Promise<string | null> {
    const person = this.find(token);
    if (person === null) return null;
    const revoked = this.#students.get(person)?.revokedLinks;
    const key = hashSecret(revoked === undefined ? `story ${token}` : `story ${token} ${revoked}`);
    const storyKey = hashSecret(key);
    if (this.#students.get(person)?.storyKey !== storyKey)
      await this.#update([person], (student) =>
        student.revokedLinks === revoked ? { ...student, storyKey } : student,
      );
    return this.#recordOf(person)?.storyKey === storyKey ? key : null;
  }

  /** Ends the link to a current or former student's story, if there is one. */
  revokeStoryKey(person: PersonId): Promise<void> {
    return this.#file.change((state) => {
      const [student, former] = [state.students.get(person), state.former.get(person)];
      if (former?.storyKey !== undefined)
        return { ...state, former: new Map(state.former).set(person, { ...former, storyKey: undefined }) };
      if (student?.storyKey === undefined) return state;
      const revoked = { ...student, storyKey: undefined, revokedLinks: (student.revokedLinks ?? 0) + 1 };
      return { ...state, students: new Map(state.students).set(person, revoked) };
    });
  }

  /** Who joined with this request ID, as long as their browser has not confirmed the seat. */
  findJoin(ref: string): PersonId | null {
    const hash = hashSecret(ref);
    for (const [person, student] of this.#students) if (student.ref === hash) return person;
    return null;
  }

  /** Whether their browser has yet to say that it has stored its token. */
  isUnconfirmed(person: PersonId): boolean {
    return typeof this.#students.get(person)?.ref === 'string';
  }

  /** Seats someone under the name they want, or a similar free one. `shares`: others may sit there as well. */
  async sit(
    place: NodeAddress,
    { name, studentId }: Identity,
    ref: string,
    shares = false,
  ): Promise<{ person: PersonId; token: string }> {
    const person = `p${++this.#count}`;
    const token = newSecret(16);
    const hashes = { token: hashSecret(token), ref: hashSecret(ref) };
    await this.#file.append((before) => {
      let state = before;
      // A crash before the recording had the seat may have left a student behind, with this request ID or at this node.
      before.students.forEach((other, id) => {
        if (other.ref === hashes.ref || (!shares && other.ref !== null && isAt(other, place)))
          state = withdrawStudent(state, id);
      });
      const students = this.#draftOf(state);
      const questionsBefore = state.questions.asked.length || undefined;
      students.set(person, {
        ...freeName(name, students),
        studentId,
        ...hashes,
        questionsBefore,
        places: [place],
      });
      return { ...state, students };
    });
    return { person, token };
  }

  /** Replaces someone's token. Null if they have left. */
  async renew(person: PersonId): Promise<string | null> {
    const token = newSecret(16);
    const renewed = await this.#edit(person, (student) => ({ ...student, token: hashSecret(token) }));
    return renewed ? token : null;
  }

  async confirm(person: PersonId, seenAt: number): Promise<void> {
    await this.#file.append((state) => {
      const student = state.students.get(person);
      if (student === undefined || student.ref === null) return state;
      return { ...state, students: this.#draftOf(state).set(person, { ...student, ref: null, seenAt }) };
    });
  }

  markSeen(people: readonly PersonId[], seenAt: number): Promise<void> {
    return this.#update(people, (student) => ({ ...student, seenAt }));
  }

  markAbsent(people: readonly PersonId[]): Promise<void> {
    return this.#update(people, (student) => ({ ...student, absent: true }));
  }

  /** Seats someone who was absent. If their name was taken meanwhile, whoever joined later gets a numbered one. */
  seatAgain(person: PersonId, place: NodeAddress, seenAt: number): Promise<void> {
    return this.#file.append((state) => {
      const student = state.students.get(person);
      if (student === undefined) return state;
      const places = [...student.places.filter(({ cluster }) => cluster !== place.cluster), place];
      const students = this.#draftOf(state).set(person, { ...student, places, seenAt, absent: undefined });
      const [, later] = [...students].filter(([, other]) => holdsName(other, student.skeleton));
      if (later !== undefined) students.set(later[0], { ...later[1], ...freeName(later[1].name, students) });
      return { ...state, students };
    });
  }

  /** Returns the new name: the wanted one, or a similar free one. Null if they have left. */
  async rename(person: PersonId, wanted: string): Promise<string | null> {
    let name = wanted;
    const renamed = await this.#edit(person, (student, others) => {
      const free = freeName(wanted, others);
      name = free.name;
      return { ...student, ...free };
    });
    return renamed ? name : null;
  }

  /** Rewrites the whole file, so that no earlier ID stays in it. */
  async setStudentId(person: PersonId, studentId: string | undefined): Promise<void> {
    await this.#edit(person, (student) =>
      student.studentId === studentId ? student : { ...student, studentId },
    );
  }

  hasExtraTime(person: PersonId): boolean {
    return this.#file.state.students.get(person)?.extraTime === true;
  }

  async setExtraTime(person: PersonId, isGiven: boolean): Promise<void> {
    await this.#edit(person, (student) => ({ ...student, extraTime: isGiven ? true : undefined }));
  }

  /** False if there was nothing left to remove. */
  async remove(
    person: PersonId,
    { keepsMarks, blocks = false }: Departure = { keepsMarks: true },
  ): Promise<boolean> {
    let removed = false;
    await this.#file.change((state) => {
      const token = state.students.get(person)?.token;
      const next = keepsMarks ? withdrawStudent(state, person) : eraseStudent(state, person);
      removed = next !== state;
      if (!blocks || token === undefined) return next;
      return { ...next, blocked: new Set([...state.blocked, token].slice(-BLOCKED_MAX)) };
    });
    return removed;
  }

  /** Removes someone whose browser never confirmed its seat, and keeps their marks. False if it has, or they had left. */
  async removeUnconfirmed(person: PersonId): Promise<boolean> {
    const absent = this.#students.get(person);
    let removed = false;
    await this.#file.change((state) => {
      // Someone who has just asked for the seat again is no longer absent.
      removed = typeof absent?.ref === 'string' && state.students.get(person) === absent;
      return removed ? withdrawStudent(state, person) : state;
    });
    return removed;
  }

  async unblockAll(): Promise<void> {
    await this.#file.change((state) => (state.blocked.size === 0 ? state : { ...state, blocked: new Set() }));
  }

  get #students(): Students {
    return this.#file.state.students;
  }

  get #byPlace(): PlaceIndex {
    if (this.#index?.of !== this.#students)
      this.#index = { of: this.#students, byPlace: indexOf(this.#students) };
    return this.#index.byPlace;
  }

  #recordOf(person: PersonId): Student | FormerStudent | undefined {
    return this.#students.get(person) ?? this.#file.state.former.get(person);
  }

  async #update(people: readonly PersonId[], update: (student: Student) => Student): Promise<void> {
    if (people.length === 0) return;
    await this.#file.append((state) => {
      const students = this.#draftOf(state);
      for (const person of people) {
        const student = students.get(person);
        if (student !== undefined) students.set(person, update(student));
      }
      return { ...state, students };
    });
  }

  /** The students, to be modified. Changes that share a write share one copy, which nobody sees before it is stored. */
  #draftOf({ students }: ClassroomState): Map<PersonId, Student> {
    return students === this.#students ? new Map(students) : (students as Map<PersonId, Student>);
  }

  /** Replaces a student. False if that changes nothing. */
  async #edit(person: PersonId, edit: (student: Student, others: Students) => Student): Promise<boolean> {
    let changed = false;
    await this.#file.change((state) => {
      const student = state.students.get(person);
      const others = new Map(state.students);
      others.delete(person);
      const edited = student === undefined ? undefined : edit(student, others);
      changed = edited !== student;
      if (edited === undefined || !changed) return state;
      return { ...state, students: new Map(state.students).set(person, edited) };
    });
    return changed;
  }
}

function numberOf(person: PersonId): number {
  return Number(person.slice(1));
}

function indexOf(students: Students): PlaceIndex {
  const index: PlaceIndex = { present: [], clusters: new Map() };
  for (const [person, { places, absent }] of students) {
    if (absent === true) continue;
    const { cluster = '', node = '' } = places.at(-1) ?? {};
    let seated = index.clusters.get(cluster);
    if (seated === undefined) index.clusters.set(cluster, (seated = { all: [], byNode: new Map() }));
    index.present.push(person);
    seated.all.push(person);
    const sharers = seated.byNode.get(node);
    if (sharers === undefined) seated.byNode.set(node, [person]);
    else sharers.push(person);
  }
  return index;
}

function isAt({ places }: Student, { cluster, node }: NodeAddress): boolean {
  const last = places.at(-1);
  return last?.cluster === cluster && last.node === node;
}

/** An absent student does not block their name, because they may be the one who asks for it. */
function holdsName(student: Student, skeleton: string): boolean {
  return student.skeleton === skeleton && student.absent !== true;
}

/** The wanted name, or a similar one that neither is nor looks like that of anyone who is present. */
function freeName(wanted: string, others: Students): Pick<Student, 'name' | 'skeleton'> {
  const skeleton = skeletonOf(wanted);
  if (![...others.values()].some((other) => holdsName(other, skeleton))) return { name: wanted, skeleton };
  const present = [...others.values()].filter(({ absent }) => absent !== true);
  const name = uniqueName(wanted, new Set(present.map((other) => other.skeleton)));
  return { name, skeleton: skeletonOf(name) };
}
