import type { MarksRow, MarksTable } from '#shared/wire/marks.ts';
import type { CourseGradebook, CourseStudent } from './course-gradebook.ts';
import { writeCells } from './delimited-file.ts';
import { fullScoreOf, scoreOf, type GradeSource } from './grade-source.ts';
import { matchStudents, type UnmatchedReason } from './match.ts';
import type { Site } from './sites/layout.ts';
import { isBlank, textAt } from './table.ts';

export type FillOptions = {
  readonly source: GradeSource;
  readonly column: number;
  /** The points for a full score. */
  readonly maximum: number;
  readonly matchesNames: boolean;
  readonly replacesGrades: boolean;
};

type Unmatched = {
  readonly student: MarksRow;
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
/** Canvas takes only commas and semicolons, and would read Excel's line that names the delimiter as the header. */
const DELIMITER_LINE = /^(\uFEFF?)"?sep=.[^\r\n]*[\r\n]+/i;

export function planFill(course: CourseGradebook, marks: MarksTable, options: FillOptions): FillPlan {
  const fullScore = Math.max(1, fullScoreOf(marks, options.source));
  const pointsOf = (row: MarksRow): string => {
    const points = Math.round(100 * options.maximum * (scoreOf(row, options.source) / fullScore)) / 100;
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
    const names = joined.rows.map(({ name }) => name);
    const isConfirmed = !unconfirmed.has(student);
    (isWritable ? filled : kept).push({
      student,
      names,
      isConfirmed,
      points: pointsOf(joined.graded),
      existing,
    });
  }
  const onlyInClass = [...unmatched].map(([student, reason]) => ({
    student,
    reason,
    points: pointsOf(student),
  }));
  return { filled, kept, onlyInClass, onlyInFile };
}

/**
 * A course site gets only the filled rows and column, because an unchanged cell is imported too: Moodle marks even an
 * empty one as overridden, and Canvas clears a grade that was entered after the export. Any other table stays whole.
 */
export function filledFile(course: CourseGradebook, plan: FillPlan, column: number): Uint8Array<ArrayBuffer> {
  const { file, site, students, importedColumns } = course;
  const texts = new Map(
    plan.filled.flatMap(({ student, points }) => student.rows.map((row) => [row, points] as const)),
  );
  const unfilled = students.flatMap(({ rows }) => rows).filter((row) => !texts.has(row));
  const bytes = writeCells(file, {
    column,
    texts,
    omittedRows: new Set(site === null ? [] : unfilled),
    omittedColumns: new Set(importedColumns.filter((index) => index !== column)),
    delimiter: site === 'canvas' && file.delimiter !== ';' ? ',' : file.delimiter,
  });
  if (!UTF8_SITES.includes(site)) return bytes;
  const text = new TextDecoder(file.encoding, { ignoreBOM: true }).decode(bytes);
  return new TextEncoder().encode(site === 'canvas' ? text.replace(DELIMITER_LINE, '$1') : text);
}
