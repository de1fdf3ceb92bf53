import { PersonName } from '#shared/classroom/person-name.ts';
import { idKey } from '#shared/classroom/student-id.ts';
import type { MarksRow, MarksTable } from '#shared/wire/marks.ts';
import type { CourseStudent } from './course-gradebook.ts';
import { CourseIndex } from './course-index.ts';
import { effectOf, type GradeSource } from './grade-source.ts';

export type UnmatchedReason =
  | 'no-id'
  | 'not-found'
  /** The entry fits several students of the course. */
  | 'ambiguous'
  /** Its ID is one student's, and its name another's. */
  | 'other-name'
  /** Entries that seem to be different people fit the same student. */
  | 'contested'
  /** The teacher has yet to confirm or separate a later device. */
  | 'check'
  /** The teacher has separated it from the row of the student whom it fits. */
  | 'separated'
  /** Several entries fit the same student, and none has the whole grade. */
  | 'several-rows'
  /** An unmatched entry with a similar name has answers that this student lacks. */
  | 'split';

/** The rows that fit one student. The others would not change the grade of the `graded` one. */
type MatchedRows = { readonly rows: readonly MarksRow[]; readonly graded: MarksRow };

export type Matching = {
  readonly matches: ReadonlyMap<CourseStudent, MatchedRows>;
  /** Matched by ID alone: the name that they typed would not reveal a mistyped one. */
  readonly unconfirmed: ReadonlySet<CourseStudent>;
  /** Entries that must be judged together are next to each other. */
  readonly unmatched: ReadonlyMap<MarksRow, UnmatchedReason>;
};

type Claim = { readonly entry: MarksRow; readonly name: PersonName };

/** Matches a student only if their entries fit nobody else and are all one person's. Every other entry gets a reason. */
export function matchStudents(
  students: readonly CourseStudent[],
  marks: MarksTable,
  options: { readonly source: GradeSource; readonly matchesNames: boolean },
): Matching {
  const index = new CourseIndex(students);
  const claims = new Map<CourseStudent, Claim[]>();
  const strays: (Claim & { readonly reason: UnmatchedReason })[] = [];
  for (const entry of marks.rows) {
    const claim = { entry, name: new PersonName(entry.name) };
    const found = identify(claim, index, options.matchesNames);
    if (typeof found === 'string') strays.push({ ...claim, reason: found });
    else claims.set(found, [...(claims.get(found) ?? []), claim]);
  }

  // A claim under another name does not show that a student came: two students may have swapped their IDs.
  const isPresent = (student: CourseStudent): boolean =>
    claims.get(student)?.some(({ name }) => name.isSimilarTo(student.parsedName)) === true;
  // Most students type only a first name. One that fits an absent classmate better than the ID's owner suggests a typo.
  const namesAbsentee = ({ name }: Claim, owner: CourseStudent): boolean => {
    const shared = name.countSharedParts(owner.parsedName);
    const isUnlike = shared === 0 && !name.isSimilarTo(owner.parsedName);
    const fitsBetter = ({ parsedName }: CourseStudent): boolean =>
      name.countSharedParts(parsedName) > shared || (isUnlike && name.isShortFor(parsedName));
    return index.byInitials(name).some((other) => other !== owner && fitsBetter(other) && !isPresent(other));
  };
  const confirms = (claim: Claim, owner: CourseStudent): boolean => {
    const namesakes = index.byName(claim.name);
    if (namesakes.length > 0) return namesakes.includes(owner);
    const isInitials = claim.name.parts.size === 0;
    return !isInitials && claim.name.isSimilarTo(owner.parsedName) && !namesAbsentee(claim, owner);
  };

  const matches = new Map<CourseStudent, MatchedRows>();
  const unconfirmed = new Set<CourseStudent>();
  const unmatched = new Map<MarksRow, UnmatchedReason>();
  const list = (listed: readonly Claim[], reason: UnmatchedReason): void => {
    for (const { entry } of listed) unmatched.set(entry, reason);
  };
  const effect = (other: MarksRow, row: MarksRow) => effectOf(other, row, marks, options.source);
  for (const [student, all] of claims) {
    const own = all.every(isSeparated) ? all : all.filter((claim) => !isSeparated(claim));
    const entries = own.map(({ entry }) => entry);
    const names = [student.parsedName, ...own.map(({ name }) => name)];
    const graded = entries.find((row) => entries.every((other) => effect(other, row) === 'none'));
    const otherDevices = strays.filter(
      (stray) =>
        graded !== undefined &&
        !isSeparated(stray) &&
        names.some((name) => name.isSimilarTo(stray.name)) &&
        effect(stray.entry, graded) === 'adds',
    );
    if (!isOnePerson(own, student, index)) list(own, 'contested');
    else if (
      own.every((claim) => !claim.name.isShortFor(student.parsedName) && namesAbsentee(claim, student))
    )
      list(own, 'other-name');
    else if (entries.some(({ checks }) => checks.length > 0)) list(own, 'check');
    else if (graded === undefined) list(own, 'several-rows');
    else if (otherDevices.length > 0) list([...own, ...otherDevices], 'split');
    else {
      matches.set(student, { rows: entries, graded });
      if (!own.some((claim) => confirms(claim, student))) unconfirmed.add(student);
    }
    if (own !== all) list(all.filter(isSeparated), 'separated');
  }
  // A stray keeps its own reason, but takes its place beside the entries that it may belong to.
  for (const { entry, reason } of strays) unmatched.set(entry, reason);
  return { matches, unconfirmed, unmatched };
}

function isSeparated({ entry }: Claim): boolean {
  return entry.isSeparated === true;
}

function identify(
  { entry: { studentId }, name }: Claim,
  index: CourseIndex,
  matchesNames: boolean,
): CourseStudent | UnmatchedReason {
  const byId = studentId === undefined ? [] : index.byId(studentId);
  const byName = index.byName(name);
  const [student, ...others] = byId.length === 0 && matchesNames ? byName : byId;
  if (student === undefined) return studentId === undefined ? 'no-id' : 'not-found';
  if (others.length > 0) return 'ambiguous';
  // "Ana López" may as well be Ana López García.
  const isAlsoMeant = (other: CourseStudent): boolean =>
    other !== student && name.countSharedParts(other.parsedName) > 0 && name.isShortFor(other.parsedName);
  if (byId.length === 0 && index.byInitials(name).some(isAlsoMeant)) return 'ambiguous';
  // A mistyped number is often a classmate's. 王明 is a whole name, and not short for 王明华.
  const couldBeShort = name.isShortFor(student.parsedName) && !/[\p{sc=Han}\p{sc=Hangul}]/u.test(name.text);
  return byName.length > 0 && !byName.includes(student) && !couldBeShort ? 'other-name' : student;
}

function isOnePerson(claims: readonly Claim[], student: CourseStudent, index: CourseIndex): boolean {
  const ids = claims.flatMap(({ entry }) => entry.studentId ?? []);
  // An ID that is not in the file may belong to a namesake.
  if (new Set(ids.map(idKey)).size > 1 && ids.some((id) => index.byId(id).length === 0)) return false;
  return (
    claims.every(({ name }) => name.isShortFor(student.parsedName)) ||
    claims.every((one) => claims.every((other) => one.name.isSimilarTo(other.name)))
  );
}
