import type { Gradebook } from '../../../../../shared/wire/gradebook.ts';
import type { CourseGradebook, CourseStudent } from './course-gradebook.ts';
import { writeCells } from './delimited-file.ts';
import { CourseIndex, isOnePerson } from './match.ts';
import { scoreOf, type Scoring } from './score.ts';
import { isBlank, textAt } from './table.ts';

type ClassStudent = Gradebook['students'][number];

export type FillOptions = Scoring & {
  readonly column: number;
  /** The points for a full score. */
  readonly maximum: number;
  readonly matchesNames: boolean;
  readonly replacesGrades: boolean;
};

/** `conflict`: several people in the class gave this student's ID, and different answers to one question. */
export type UnmatchedReason = 'no-id' | 'not-found' | 'ambiguous' | 'conflict';
type Unmatched = {
  readonly student: ClassStudent;
  readonly reason: UnmatchedReason;
  readonly points: string;
};
type Match = {
  readonly student: CourseStudent;
  /** The names under which they joined. */
  readonly names: readonly string[];
  readonly points: string;
  /** The cell's text before. */
  readonly existing: string;
};

export type FillPlan = {
  readonly filled: readonly Match[];
  /** Matched, but their cell keeps the grade that it has. */
  readonly kept: readonly Match[];
  readonly onlyInClass: readonly Unmatched[];
  readonly onlyInFile: readonly CourseStudent[];
};

/** Canvas's marks for a student who is excused, or who was not given the assignment. */
const EXEMPT = /^(?:EX|N\/A)$/i;

export function planFill(course: CourseGradebook, marks: Gradebook, options: FillOptions): FillPlan {
  const pointsOf = (students: readonly ClassStudent[]): string => {
    const points = Math.round(100 * options.maximum * scoreOf(marks, students, options).share) / 100;
    return String(points).replace('.', course.decimalMark);
  };

  const { matches, reasons } = matchStudents(course.students, marks.students, options.matchesNames);
  const filled: Match[] = [];
  const kept: Match[] = [];
  const onlyInFile: CourseStudent[] = [];
  for (const student of course.students) {
    const joined = matches.get(student) ?? [];
    const { hasConflict } = scoreOf(marks, joined, options);
    if (hasConflict) for (const each of joined) reasons.set(each, 'conflict');
    if (hasConflict || joined.length === 0) {
      onlyInFile.push(student);
      continue;
    }
    const existing = textAt(student.row, options.column);
    const isWritable =
      !student.isLocked && (isBlank(existing) || (options.replacesGrades && !EXEMPT.test(existing)));
    const names = joined.map(({ name }) => name);
    (isWritable ? filled : kept).push({ student, names, points: pointsOf(joined), existing });
  }
  const onlyInClass = [...reasons].map(([student, reason]) => ({
    student,
    reason,
    points: pointsOf([student]),
  }));
  return { filled, kept, onlyInClass, onlyInFile };
}

export function filledFile(course: CourseGradebook, plan: FillPlan, column: number): Uint8Array<ArrayBuffer> {
  const changes = plan.filled.map(({ student, points }) => ({ row: student.row, column, text: points }));
  return writeCells(course.file, changes);
}

/** A student who came back on another phone is in the class twice, so a row can have several matches. */
function matchStudents(
  rows: readonly CourseStudent[],
  students: readonly ClassStudent[],
  matchesNames: boolean,
) {
  const index = new CourseIndex(rows);
  const matches = new Map<CourseStudent, ClassStudent[]>();
  const reasons = new Map<ClassStudent, UnmatchedReason>();
  for (const student of students) {
    const { name, studentId } = student;
    const byId = studentId === undefined ? [] : index.byId(studentId);
    const found = byId.length === 0 && matchesNames ? index.byName(name) : byId;
    if (found.length === 0) reasons.set(student, studentId === undefined ? 'no-id' : 'not-found');
    else if (!isOnePerson(found)) reasons.set(student, 'ambiguous');
    else for (const row of found) matches.set(row, [...(matches.get(row) ?? []), student]);
  }
  return { matches, reasons };
}
