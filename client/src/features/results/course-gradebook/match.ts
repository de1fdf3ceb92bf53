import type { Gradebook } from '../../../../../shared/wire/gradebook.ts';
import type { CourseStudent } from './course-gradebook.ts';
import { CourseIndex } from './course-index.ts';
import { idKey, isShortFor } from './keys.ts';
import { scoreOf, type Scoring } from './score.ts';

/** One time that somebody joined. A student who came back on another device has several. */
export type ClassEntry = Gradebook['students'][number];

export type UnmatchedReason =
  | 'no-id'
  | 'not-found'
  /** The entry fits several students of the course. */
  | 'ambiguous'
  /** Its ID is one student's, and its name another's. */
  | 'other-name'
  /** Entries that seem to be different people fit the same student. */
  | 'contested'
  /** Entries that fit the same student answered one question differently. */
  | 'conflict'
  /** An unmatched entry with a similar name has answers that this student lacks. */
  | 'split';

export type Matching = {
  readonly matches: ReadonlyMap<CourseStudent, readonly ClassEntry[]>;
  /** Entries that must be judged together are next to each other. */
  readonly unmatched: ReadonlyMap<ClassEntry, UnmatchedReason>;
};

/** Matches a student only if their entries fit nobody else and are all one person's. Every other entry gets a reason. */
export function matchStudents(
  students: readonly CourseStudent[],
  marks: Gradebook,
  options: Scoring & { readonly matchesNames: boolean },
): Matching {
  const index = new CourseIndex(students);
  const claims = new Map<CourseStudent, ClassEntry[]>();
  const strays = new Map<ClassEntry, UnmatchedReason>();
  for (const entry of marks.students) {
    const found = identify(entry, index, options.matchesNames);
    if (typeof found === 'string') strays.set(entry, found);
    else claims.set(found, [...(claims.get(found) ?? []), entry]);
  }

  // Most students type only a first name. One that fits an absent classmate, and not the ID's owner, suggests a typo.
  const namesAbsentee = ({ name }: ClassEntry, owner: CourseStudent): boolean =>
    !areSimilar(name, owner.name) && index.byShortName(name).some((other) => !claims.has(other));

  const matches = new Map<CourseStudent, ClassEntry[]>();
  const doubts = new Map<ClassEntry, UnmatchedReason>();
  for (const [student, entries] of claims) {
    const { share, hasConflict } = scoreOf(marks, entries, options);
    const otherDevices = [...strays.keys()].filter((stray) => {
      if (![student, ...entries].some(({ name }) => areSimilar(name, stray.name))) return false;
      const together = scoreOf(marks, [...entries, stray], options);
      return !together.hasConflict && together.share > share;
    });
    if (!isOnePerson(entries, student, index)) for (const entry of entries) doubts.set(entry, 'contested');
    else if (entries.every((entry) => namesAbsentee(entry, student)))
      for (const entry of entries) doubts.set(entry, 'other-name');
    else if (hasConflict) for (const entry of entries) doubts.set(entry, 'conflict');
    else if (otherDevices.length > 0)
      for (const entry of [...entries, ...otherDevices]) doubts.set(entry, 'split');
    else matches.set(student, entries);
  }
  // A stray keeps its own reason, but takes its place beside the entries that it may belong to.
  return { matches, unmatched: new Map([...doubts, ...strays]) };
}

function identify(
  { name, studentId }: ClassEntry,
  index: CourseIndex,
  matchesNames: boolean,
): CourseStudent | UnmatchedReason {
  const byId = studentId === undefined ? [] : index.byId(studentId);
  const byName = index.byName(name);
  const [student, ...others] = byId.length === 0 && matchesNames ? byName : byId;
  if (student === undefined) return studentId === undefined ? 'no-id' : 'not-found';
  if (others.length > 0) return 'ambiguous';
  // "Ana López" may as well be Ana López García.
  if (byId.length === 0 && index.byShortName(name).some((other) => other !== student)) return 'ambiguous';
  // A mistyped number is often a classmate's.
  const isOtherName = byName.length > 0 && !byName.includes(student) && !isShortFor(name, student.name);
  return isOtherName ? 'other-name' : student;
}

function isOnePerson(entries: readonly ClassEntry[], student: CourseStudent, index: CourseIndex): boolean {
  const ids = entries.flatMap(({ studentId }) => studentId ?? []);
  // An ID that is not in the file may belong to a namesake.
  if (new Set(ids.map(idKey)).size > 1 && ids.some((id) => index.byId(id).length === 0)) return false;
  return (
    entries.every(({ name }) => isShortFor(name, student.name)) ||
    entries.every((one) => entries.every((other) => areSimilar(one.name, other.name)))
  );
}

function areSimilar(one: string, other: string): boolean {
  return isShortFor(one, other) || isShortFor(other, one);
}
