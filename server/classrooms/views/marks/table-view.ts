import type { MarksRow, MarksTable } from '#shared/wire/marks.ts';
import { ATTENDANCE } from '#shared/wire/points.ts';
import { identityChecksOf, identityOfRow } from '../../state/marks/rows.ts';
import { columnView } from './column-view.ts';
import { marksTable, type FilledRow, type MarkSources, type Table, type TableScope } from './marks-table.ts';

/** The table as `GET /marks` sends it. */
export function marksOf(stored: MarkSources, scope: TableScope = {}): MarksTable {
  const table = marksTable(stored, stored.marking.current, scope);
  const { counts, columns, rows, timetable } = table;
  return {
    counts,
    predictions: stored.marking.current.predictions ?? 'right',
    outOf: columns.filter(({ isCounted }) => isCounted).length,
    meetings: timetable.meetings.map(({ began }) => ({ began })),
    parts: timetable.parts.map(({ part }) => part),
    columns: columns.map((column) => columnView(column, stored)),
    rows: rows.map((row) => rowView(row, table, stored)),
  };
}

export function rowView(
  row: FilledRow,
  { timetable, students }: Table,
  { roster, marking }: MarkSources,
): MarksRow {
  const { person, records, index, total, cells, given, lowered } = row;
  const checks = new Set(records.flatMap((record) => identityChecksOf(record, row, roster)));
  if (lowered.length > 0) checks.add('answer');
  const waiting = records
    .filter((record) => !row.trusted.includes(record) && identityChecksOf(record, row, roster).length === 0)
    .filter((record) => !lowered.some((one) => one.record === record))
    .map((record) => [record, students.links.get(record) ?? person] as const);
  const attendance = timetable.meetings.map(({ rows }) =>
    rows.has(index) ? ATTENDANCE.present : ATTENDANCE.absent,
  );
  return {
    person,
    records: [...records],
    ...identityOfRow(row, roster),
    total,
    cells,
    attendance: attendance.join(''),
    checks: [...checks],
    ...(waiting.length > 0 && { waiting: Object.fromEntries(waiting) }),
    ...(given.length > 0 && { given: given.map(({ number }) => number) }),
    ...(marking.current.rows[person] === person && { isSeparated: true }),
  };
}
