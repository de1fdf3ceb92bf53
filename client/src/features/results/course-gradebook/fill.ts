import type { Gradebook } from '../../../../../shared/wire/gradebook.ts';
import type { CourseGradebook, CourseStudent } from './course-gradebook.ts';
import { writeCells } from './delimited-file.ts';
import { matchStudents, type ClassEntry, type UnmatchedReason } from './match.ts';
import { scoreOf, type Scoring } from './score.ts';
import { isBlank, textAt } from './table.ts';

export type FillOptions = Scoring & {
  readonly column: number;
  /** The points for a full score. */
  readonly maximum: number;
  readonly matchesNames: boolean;
  readonly replacesGrades: boolean;
};

type Unmatched = {
  readonly student: ClassEntry;
  readonly reason: UnmatchedReason;
  readonly points: string;
};
type Match = {
  readonly student: CourseStudent;
  /** The names under which they joined. */
  readonly names: readonly string[];
  readonly points: string;
  /** The different grades that their rows already have. */
  readonly existing: readonly string[];
};

export type FillPlan = {
  readonly filled: readonly Match[];
  /** Matched, but their rows stay as they are. */
  readonly kept: readonly Match[];
  readonly onlyInClass: readonly Unmatched[];
  readonly onlyInFile: readonly CourseStudent[];
};

/** The marks for a student who is excused, or who was not given the assignment. */
const EXEMPT = /^(?:EX|N\/A|excused|exempt)$/i;

export function planFill(course: CourseGradebook, marks: Gradebook, options: FillOptions): FillPlan {
  const pointsOf = (entries: readonly ClassEntry[]): string => {
    const points = Math.round(100 * options.maximum * scoreOf(marks, entries, options).share) / 100;
    return String(points).replace('.', course.decimalMark);
  };

  const { matches, unmatched } = matchStudents(course.students, marks, options);
  const filled: Match[] = [];
  const kept: Match[] = [];
  const onlyInFile: CourseStudent[] = [];
  for (const student of course.students) {
    const joined = matches.get(student);
    if (joined === undefined) {
      onlyInFile.push(student);
      continue;
    }
    const cells = student.rows.map((row) => textAt(row, options.column));
    const existing = [...new Set(cells.filter((text) => !isBlank(text)))];
    const isWritable =
      !student.isLocked && existing.every((text) => options.replacesGrades && !EXEMPT.test(text));
    const names = joined.map(({ name }) => name);
    (isWritable ? filled : kept).push({ student, names, points: pointsOf(joined), existing });
  }
  const onlyInClass = [...unmatched].map(([student, reason]) => ({
    student,
    reason,
    points: pointsOf([student]),
  }));
  return { filled, kept, onlyInClass, onlyInFile };
}

export function filledFile(course: CourseGradebook, plan: FillPlan, column: number): Uint8Array<ArrayBuffer> {
  const changes = plan.filled.flatMap(({ student, points }) =>
    student.rows.map((row) => ({ row, column, text: points })),
  );
  return writeCells(course.file, changes);
}
