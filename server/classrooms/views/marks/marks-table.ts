import type { GradebookScope } from '#shared/wire/gradebook.ts';
import { CELL, earnsPoint, type PointRule } from '#shared/wire/marks.ts';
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
};

export type FilledRow = StudentRow & {
  readonly cells: string;
  readonly total: number;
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
  const columns = columnsOf(covered, counts)
    .flatMap((column) => {
      const place = timetable.questions.get(column.number);
      return place === undefined ? [] : { ...column, ...place, ...resultsOf(column, students) };
    })
    .sort((a, b) => a.meeting - b.meeting);
  const rows = students.all.map((row) => filledRow(row, columns, counts));
  return { counts, columns, rows, students, timetable };
}

function resultsOf(column: Column, students: StudentRows): Pick<FilledColumn, 'answering' | 'results'> {
  const answering = answeringRecordsOf(column, students);
  return { answering, results: answering.map((records) => resultOf(column, records)) };
}

function filledRow(row: StudentRow, columns: readonly FilledColumn[], counts: PointRule): FilledRow {
  const cells: string[] = [];
  const lowered: FilledRow['lowered'][number][] = [];
  let total = 0;
  for (const column of columns) {
    const cell = cellOf(column, column.results[row.index] ?? null);
    cells.push(cell);
    if (!column.isCounted) continue;
    if (earnsPoint(cell, counts)) total++;
    else if (cell !== CELL.empty && row.trusted.length < row.records.length) {
      const records = column.answering[row.index] ?? [];
      for (const record of records.length > 1 ? loweringRecordsOf(column, row, records) : [])
        lowered.push({ record, number: column.number });
    }
  }
  return { ...row, cells: cells.join(''), total, lowered };
}
