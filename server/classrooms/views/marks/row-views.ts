import { inScope } from '#shared/text/scope.ts';
import type { OwnMarks, RowAnswer, RowDetails, RowRecord } from '#shared/wire/marks.ts';
import { CELL, earnsPoint } from '#shared/wire/points.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { once } from '#server/base/once.ts';
import { isKeyShown, rightAnswersOf } from '../../state/marks/answer-key.ts';
import { cellOf, resultOf, type Result } from '../../state/marks/cells.ts';
import { attemptsOf, columnsOf, type Attempt, type Column } from '../../state/marks/columns.ts';
import { identityChecksOf, recordsSeenBy, studentRowsOf } from '../../state/marks/rows.ts';
import { rightTexts, voteText } from './answer-texts.ts';
import { givenColumnsOf, givenPointsOf, storedTimetableOf } from './given-points.ts';
import { marksTable, type FilledRow, type MarkSources, type Table, type TableScope } from './marks-table.ts';
import { rowView } from './table-view.ts';

/** The answers of the row that has this record, for the teacher. Null if there is no such record. */
export function rowDetailsOf(
  stored: MarkSources,
  person: PersonId,
  scope: TableScope = {},
): RowDetails | null {
  const table = marksTable(stored, stored.marking.current, scope);
  const row = table.rows.find(({ records }) => records.includes(person));
  if (row === undefined) return null;
  return {
    row: rowView(row, table, stored),
    records: row.records.map((record) => recordView(record, row, table, stored)),
    answers: table.columns.map((column) => ({
      ...answerView(column, column.results[row.index] ?? null, stored),
      ...(row.given.includes(column) && { isGiven: true }),
    })),
    given: givenPointsOf(stored.marking.current, row.records, () => table.timetable),
  };
}

function recordView(person: PersonId, row: FilledRow, { students }: Table, stored: MarkSources): RowRecord {
  const lowers = row.lowered.filter(({ record }) => record === person).map(({ number }) => number);
  const correction = correctionOf(person, stored);
  return {
    person,
    ...stored.roster.identityOf(person),
    ...(correction !== null && { correction }),
    ...(stored.marking.current.wereSeparated?.includes(person) === true && { wasSeparated: true }),
    joinedAs: students.links.get(person) ?? row.person,
    seesRow: row.trusted.includes(person),
    checks: [
      ...identityChecksOf(person, row, stored.roster),
      ...(lowers.length > 0 ? ['answer' as const] : []),
    ],
    lowers,
  };
}

function correctionOf(
  person: PersonId,
  { marking, roster }: MarkSources,
): NonNullable<RowRecord['correction']> | null {
  const target = marking.current.rows[person];
  if (target === undefined) return null;
  if (target === person) return 'separated';
  const isSameStudent = roster.people.some((group) => group.includes(person) && group.includes(target));
  return isSameStudent ? 'confirmed' : 'combined';
}

function answerView(column: Column, result: Result | null, { history }: MarkSources): RowAnswer {
  const attempt = result?.attempt ?? column;
  const textOf = (vote: number | null = null): string | null =>
    vote === null ? null : voteText(attempt, vote);
  return inScope(history.textScopeOf(attempt.asked.role?.act), () => ({
    number: column.number,
    cell: cellOf(column, result),
    first: textOf(result?.first.vote),
    last: textOf(result?.last.vote),
    right: rightTexts(attempt),
    ...(attempt.number !== column.number && { carriedFrom: attempt.number }),
  }));
}

/** A class's columns, and the records whose answers one device may read. It computes nobody else's row. */
export function ownRowOf(
  stored: MarkSources,
  person: PersonId | null,
): { readonly columns: Column[]; readonly seen: readonly PersonId[]; readonly unseen: readonly PersonId[] } {
  const marking = stored.marking.current;
  const columns = columnsOf(attemptsOf(stored, marking));
  const row = studentRowsOf(stored.roster, marking).byRecord.get(person ?? '');
  if (person === null || row === undefined) return { columns, seen: [], unseen: [] };
  const seen = recordsSeenBy(person, row);
  return { columns, seen, unseen: row.records.filter((record) => !seen.includes(record)) };
}

/** A mark gives the key away. Under "any answer" a question counts as soon as its vote closes, even before a second vote. */
export function mayShowMark({ asked, correction, hasKey, exclusion }: Attempt): boolean {
  return isKeyShown(asked) || (correction.isCounted === true && hasKey && exclusion !== 'open');
}

/** A key that the teacher has supplied for a question without one changes nothing that the class saw. */
function correctedFieldsOf({ asked, correction }: Column): OwnMarks['answers'][number]['corrected'] {
  const fields = (['isCounted', 'right', 'vote'] as const).filter((field) => field in correction);
  return rightAnswersOf(asked).length > 0 ? fields : fields.filter((field) => field !== 'right');
}

/** A student's row as one of their devices sees it. */
export function ownMarksOf(stored: MarkSources, person: PersonId): OwnMarks {
  const marking = stored.marking.current;
  const { columns, seen, unseen } = ownRowOf(stored, person);
  const timetable = once(() => storedTimetableOf(stored, marking));
  const given = givenColumnsOf(columns, marking, seen, timetable);
  const hasUnseenAnswers = unseen.length > 0 && columns.some((column) => resultOf(column, unseen) !== null);
  const answers = columns
    .filter((column) => column.isCounted || mayShowMark(column))
    .map((column): OwnMarks['answers'][number] => {
      const { asked, isCounted } = column;
      const result = resultOf(column, seen);
      const attempt = result?.attempt ?? column;
      const answer = answerView(column, result, stored);
      const withoutMark = { cell: result === null ? CELL.empty : CELL.answered, right: [] };
      const isGiven = given.includes(column);
      return {
        ...answer,
        ...(!mayShowMark(attempt) && withoutMark),
        text: asked.practice?.statement ?? asked.question.text,
        isCounted,
        ...(isGiven && { isGiven }),
        hasPoint: isGiven || (isCounted && earnsPoint(answer.cell, column.pointFor)),
        ...(column.pointFor === 'any' && { isForAnswering: true }),
        vote: attempt.vote,
        corrected: correctedFieldsOf(column),
      };
    });
  return {
    counts: marking.counts,
    total: answers.filter(({ hasPoint }) => hasPoint).length,
    outOf: answers.filter(({ isCounted }) => isCounted).length,
    isPartial: hasUnseenAnswers || givenColumnsOf(columns, marking, unseen, timetable).length > 0,
    answers,
  };
}
