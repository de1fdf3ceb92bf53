import type { Gradebook } from '../../../../../shared/wire/gradebook.ts';
import type { CourseGradebook, CourseStudent } from './course-gradebook.ts';
import { writeCells } from './delimited-file.ts';
import { matchStudents, type ClassEntry, type UnmatchedReason } from './match.ts';
import { scoreOf, type Scoring } from './score.ts';
import type { Site } from './sites/layout.ts';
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
  /** One of those names fits theirs in the file, so the ID was not mistyped. */
  readonly isConfirmed: boolean;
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
/** Canvas imports only UTF-8, and Moodle assumes it. A spreadsheet may have saved their export in another encoding. */
const UTF8_SITES: readonly (Site | null)[] = ['canvas', 'moodle', 'moodle-worksheet'];

export function planFill(course: CourseGradebook, marks: Gradebook, options: FillOptions): FillPlan {
  const pointsOf = (entries: readonly ClassEntry[]): string => {
    const points = Math.round(100 * options.maximum * scoreOf(marks, entries, options).share) / 100;
    return String(points).replace('.', course.decimalMark);
  };

  const { matches, unconfirmed, unmatched } = matchStudents(course.students, marks, options);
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
    const isConfirmed = !unconfirmed.has(student);
    (isWritable ? filled : kept).push({ student, names, isConfirmed, points: pointsOf(joined), existing });
  }
  const onlyInClass = [...unmatched].map(([student, reason]) => ({
    student,
    reason,
    points: pointsOf([student]),
  }));
  return { filled, kept, onlyInClass, onlyInFile };
}

/**
 * A course site gets only the filled rows, because an unchanged row is imported too: Moodle marks even an empty cell as
 * overridden, and Canvas clears a grade that was entered after the export. Any other table keeps all its rows.
 */
export function filledFile(course: CourseGradebook, plan: FillPlan, column: number): Uint8Array<ArrayBuffer> {
  const changes = plan.filled.flatMap(({ student, points }) =>
    student.rows.map((row) => ({ row, column, text: points })),
  );
  const filled = new Set(plan.filled.map(({ student }) => student));
  const omitted = course.students.flatMap((student) =>
    course.site === null || filled.has(student) ? [] : student.rows,
  );
  const bytes = writeCells(course.file, changes, omitted);
  if (!UTF8_SITES.includes(course.site)) return bytes;
  return new TextEncoder().encode(new TextDecoder(course.file.encoding, { ignoreBOM: true }).decode(bytes));
}
