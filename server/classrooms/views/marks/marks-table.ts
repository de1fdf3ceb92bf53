import type { GradebookScope } from '#shared/wire/gradebook.ts';
import { CELL, earnsPoint, type Cell, type PointRule } from '#shared/wire/points.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import {
  answeringRecordsOf,
  cellOf,
  loweringRecordsOf,
  resultOf,
  type Result,
} from '../../state/marks/cells.ts';
import type { ClassMarking } from '../../state/marks/class-marking.ts';
import { attemptsOf, columnsOf, type ClassAnswers, type Column } from '../../state/marks/columns.ts';
import type { Marking } from '../../state/marks/marking.ts';
import { studentRowsOf, type StudentRow, type StudentRows } from '../../state/marks/rows.ts';
import { givenColumnsOf } from './given-points.ts';
import type { ActTimes } from './occasions.ts';
import { timetableOf, type Timetable } from './timetable.ts';

/** The sections of a class's file that its marks come from. */
export type MarkSources = ClassAnswers & { readonly marking: ClassMarking };

export type TableScope = GradebookScope & { readonly actTimes?: ActTimes };

export type FilledColumn = Column & {
  /** The index of its meeting, and the ID of its part. */
  readonly meeting: number;
  readonly part: string;
  /** By row: the records that may have answered, and what their answers come to. */
  readonly answering: readonly (readonly PersonId[])[];
  readonly results: readonly (Result | null)[];
  readonly cells: readonly Cell[];
};

export type FilledRow = StudentRow & {
  readonly cells: string;
  readonly total: number;
  /** The counted columns whose point the teacher has given. */
  readonly given: readonly FilledColumn[];
  /** The unconfirmed records that have cost the row a point, each with the number of the column. */
  readonly lowered: readonly { readonly record: PersonId; readonly number: number }[];
};

export type Table = {
  readonly counts: PointRule;
  /** By meeting, and within one by number. */
  readonly columns: readonly FilledColumn[];
  readonly rows: readonly FilledRow[];
  readonly students: StudentRows;
  readonly timetable: Timetable;
};

/** A class's marks. Every page, route and file that shows marks is a view of this table, or of one of its rows. */
export function marksTable(stored: ClassAnswers, marking: Marking, scope: TableScope = {}): Table {
  const { counts } = marking;
  const students = studentRowsOf(stored.roster, marking);
  const attempts = attemptsOf(stored, marking);
  const actTimes = scope.actTimes ?? new Map<string, number>();
  const timetable = timetableOf({ stored, actTimes, attempts, rows: students }, scope);
  const covered = attempts.filter(({ number }) => timetable.questions.has(number));
  const columns = columnsOf(covered)
    .flatMap((column) => {
      const place = timetable.questions.get(column.number);
      return place === undefined ? [] : { ...column, ...place, ...resultsOf(column, students) };
    })
    .sort((a, b) => a.meeting - b.meeting);
  const rows = filledRows(students.all, columns, marking, timetable);
  return { counts, columns, rows, students, timetable };
}

function resultsOf(
  column: Column,
  students: StudentRows,
): Pick<FilledColumn, 'answering' | 'results' | 'cells'> {
  const answering = answeringRecordsOf(column, students);
  const results = answering.map((records) => resultOf(column, records));
  return { answering, results, cells: results.map((result) => cellOf(column, result)) };
}

function filledRows(
  rows: readonly StudentRow[],
  columns: readonly FilledColumn[],
  marking: Marking,
  timetable: Timetable,
): FilledRow[] {
  const counted = columns.filter(({ isCounted }) => isCounted);
  const allCells = columns.map(({ cells }) => cells);
  const points = counted.map(({ cells, pointFor }) => ({ cells, pointFor }));
  return rows.map((row) => {
    const { index } = row;
    const isEarned = ({ cells, pointFor }: (typeof points)[number]): boolean =>
      earnsPoint(cells[index] ?? CELL.empty, pointFor);
    const given = givenColumnsOf(columns, marking, row.records, () => timetable);
    // A given point that was also earned counts once.
    const total = points.filter(isEarned).length + given.filter((column) => !isEarned(column)).length;
    const hasUnconfirmed = row.trusted.length < row.records.length;
    const atStake = hasUnconfirmed
      ? counted.filter((one) => one.pointFor !== 'any' && !given.includes(one))
      : [];
    const lowered = atStake.flatMap((column) => loweredIn(column, row));
    return { ...row, cells: allCells.map((cells) => cells[index]).join(''), total, given, lowered };
  });
}

function loweredIn(column: FilledColumn, row: StudentRow): FilledRow['lowered'] {
  const records = column.answering[row.index] ?? [];
  if (records.length < 2) return [];
  return loweringRecordsOf(column, row, records).map((record) => ({ record, number: column.number }));
}
