import type { MarksColumn, MarksRow, MarksTable } from '#shared/wire/marks.ts';
import { ATTENDANCE, CELL, earnsPoint } from '#shared/wire/points.ts';

/** Which figure of the table a grade is made from. */
export type GradeSource = 'total' | 'attendance';

/** How many questions or meetings make a full grade. */
export function fullScoreOf({ outOf, meetings }: MarksTable, source: GradeSource): number {
  return source === 'total' ? outOf : meetings.length;
}

export function scoreOf({ total, attendance }: MarksRow, source: GradeSource): number {
  return source === 'total' ? total : attendance.split('').filter((one) => one === ATTENDANCE.present).length;
}

/**
 * How another row that may be the same student's bears on a row's grade: it has a point where the row has nothing,
 * they disagree about a question, or it would change nothing.
 */
export function effectOf(
  other: MarksRow,
  row: MarksRow,
  { columns, meetings }: MarksTable,
  source: GradeSource,
): 'adds' | 'conflicts' | 'none' {
  if (source === 'attendance') {
    const wasAloneAt = (meeting: number): boolean =>
      other.attendance[meeting] === ATTENDANCE.present && row.attendance[meeting] === ATTENDANCE.absent;
    return meetings.some((_, meeting) => wasAloneAt(meeting)) ? 'adds' : 'none';
  }
  const differences = columns
    .flatMap((column, i) =>
      column.isCounted ? { own: markIn(row, column, i), theirs: markIn(other, column, i) } : [],
    )
    .filter(({ own, theirs }) => theirs !== null && (own ?? false) !== theirs);
  if (differences.some(({ own }) => own !== null)) return 'conflicts';
  return differences.length > 0 ? 'adds' : 'none';
}

/** Whether a row has a column's point. Null if it has neither an answer nor a given point. */
function markIn(
  { cells, given = [] }: MarksRow,
  { number, pointFor }: MarksColumn,
  index: number,
): boolean | null {
  if (given.includes(number)) return true;
  const cell = cells.charAt(index);
  return cell === CELL.empty ? null : earnsPoint(cell, pointFor);
}
