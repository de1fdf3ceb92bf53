import { CELL, type Cell } from '#shared/wire/marks.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { Attempt, Column } from './columns.ts';
import type { Answer, Answers } from './question-answers.ts';
import type { StudentRow, StudentRows } from './rows.ts';

/** A student's answers in one column. `attempt`: where they gave them, which may be an earlier column. */
export type Result = Answers & { readonly attempt: Attempt; readonly marked: Answer };

/** Null if none of these records has answered. */
export function resultOf(column: Column, records: readonly PersonId[]): Result | null {
  const own = resultIn(column, records);
  if (column.carries.length === 0) return own;
  const results = [...column.carries.map((attempt) => resultIn(attempt, records)), own].filter(
    (result) => result !== null,
  );
  // A goal stays reached, because a repeat marks everybody who is there, even with a closed page.
  const reached = results.findLast(({ marked }) => marked.vote === null && marked.isRight === true);
  return reached ?? results.findLast(({ marked }) => marked.isRight !== null) ?? results.at(-1) ?? null;
}

/** Like `resultOf`, without what a column carries from earlier attempts. */
export function resultIn(attempt: Attempt, records: readonly PersonId[]): Result | null {
  const answers = attempt.answers.of(records);
  if (answers === null) return null;
  return { first: answers.first, last: answers.last, attempt, marked: answers[attempt.vote] };
}

/**
 * By row, the records that have answered a column. Students who come back on new browsers have many records, and
 * looking each one up in each column would grow with the square of the meetings.
 */
export function answeringRecordsOf(column: Column, rows: StudentRows): (PersonId[] | undefined)[] {
  const byRow = rows.all.map((): PersonId[] | undefined => undefined);
  for (const { answers } of [...column.carries, column]) {
    for (const person of answers.people) {
      const row = rows.byRecord.get(person);
      if (row === undefined) continue;
      const records = byRow[row.index];
      if (records === undefined) byRow[row.index] = [person];
      else records.push(person);
    }
  }
  return byRow;
}

export function cellOf(column: Column, result: Result | null): Cell {
  if (result === null) return CELL.empty;
  const { isRight } = result.marked;
  if (isRight === null || column.exclusion === 'open') return CELL.answered;
  return isRight ? CELL.right : CELL.wrong;
}

/** The unconfirmed records whose answers have replaced a right answer of the row. `records`: those that have answered. */
export function loweringRecordsOf(column: Column, row: StudentRow, records: readonly PersonId[]): PersonId[] {
  const lowering: PersonId[] = [];
  for (;;) {
    const remaining = records.filter((record) => !lowering.includes(record));
    const marked = resultOf(column, remaining)?.marked;
    if (marked?.isRight === true) return lowering;
    if (marked === undefined || row.trusted.includes(marked.person)) return [];
    lowering.push(marked.person);
  }
}
