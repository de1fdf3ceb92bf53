import { CELL, type Cell } from '#shared/wire/points.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { Attempt, Column } from './columns.ts';
import type { Answer, Answers } from './question-answers.ts';
import type { StudentRow, StudentRows } from './rows.ts';

/** A student's answers in one column. `attempt`: where they gave them, which may be an earlier column. */
export type Result = Answers & { readonly attempt: Attempt; readonly marked: Answer };

const NOBODY: readonly PersonId[] = [];

/** Like the answers in them, results are shared by the students who answered alike. */
const knownResults = new WeakMap<Answers, Result>();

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
  const known = knownResults.get(answers);
  if (known !== undefined) return known;
  const result = { ...answers, attempt, marked: answers[attempt.vote] };
  knownResults.set(answers, result);
  return result;
}

/**
 * By row, the records that may have answered a column. Students who come back on new browsers have many records, and
 * looking each one up in each column would grow with the square of the meetings.
 */
export function answeringRecordsOf(column: Column, rows: StudentRows): (readonly PersonId[])[] {
  // A row with one record has nothing to narrow down, and most have one.
  const byRow = rows.all.map(({ records }) => (records.length === 1 ? records : NOBODY));
  if (!byRow.includes(NOBODY)) return byRow;
  for (const { answers } of [...column.carries, column]) {
    for (const person of answers.people) {
      const row = rows.byRecord.get(person);
      if (row === undefined) continue;
      const known = byRow[row.index] ?? NOBODY;
      if (!known.includes(person)) byRow[row.index] = [...known, person];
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
  const isRightWithout = (removed: readonly PersonId[]): boolean =>
    resultOf(
      column,
      records.filter((record) => !removed.includes(record)),
    )?.marked.isRight === true;
  if (isRightWithout([])) return [];
  const unconfirmed = row.records.filter(
    (record) => records.includes(record) && !row.trusted.includes(record),
  );
  return unconfirmed.filter((record, i) => {
    // If several devices gave wrong answers, the first of them lowered the cell.
    const wasFirstToLower = isRightWithout(unconfirmed.slice(i)) && !isRightWithout(unconfirmed.slice(i + 1));
    return wasFirstToLower || isRightWithout([record]);
  });
}
