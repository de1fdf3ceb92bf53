import { failInvariant } from '#shared/base/assert.ts';
import { answerOf } from '#shared/teaching/questions/question-results.ts';
import { votedQuestion } from '#shared/teaching/questions/replaced-prediction.ts';
import type { Gradebook, Mark, StudentRecord } from '#shared/wire/gradebook.ts';
import { ATTENDANCE, earnsPoint } from '#shared/wire/points.ts';
import { isKeyShown } from '../../state/marks/answer-key.ts';
import { cellOf } from '../../state/marks/cells.ts';
import type { Column } from '../../state/marks/columns.ts';
import { keptRecordOf } from '../../state/marks/marking.ts';
import { studentRowsOf } from '../../state/marks/rows.ts';
import { lessonTitleOf } from './column-view.ts';
import {
  marksTable,
  type FilledColumn,
  type FilledRow,
  type MarkSources,
  type TableScope,
} from './marks-table.ts';
import { rowView } from './table-view.ts';

/** Whether the gradebook has marks for a column: the class saw its right answer, or it counts and has one. */
export function isGraded({ asked, isCounted, hasKey }: Column): boolean {
  return (isKeyShown(asked) && asked.repeats === undefined) || (isCounted && hasKey);
}

/** The table as `GET /gradebook` sends it, which has both votes of each cell. */
export function gradebookOf(stored: MarkSources, scope: TableScope = {}): Gradebook {
  const table = marksTable(stored, stored.marking.current, scope);
  const { counts, timetable } = table;
  const columns = table.columns.toSorted((a, b) => a.number - b.number);
  const graded = columns.filter(isGraded);
  const polls = columns.filter((column) => !isGraded(column) && (column.isCounted || isPoll(column)));
  const listed = [...graded, ...polls];
  const students = table.rows.map((row): Gradebook['students'][number] => {
    const { name, studentId, total, attendance, checks, given } = rowView(row, table, stored);
    const marks = graded.map((column) => markOf(column, row));
    const unmarked = listed
      .filter(({ results }, i) => results[row.index] && !marks[i])
      .map(({ number }) => number);
    const tookPart = timetable.parts.filter(({ rows }) => rows.has(row.index)).map(({ part }) => part.id);
    return {
      name,
      ...(studentId !== undefined && { studentId }),
      marks,
      total,
      attended: [...attendance].map((one) => one === ATTENDANCE.present),
      ...(unmarked.length > 0 && { unmarked }),
      ...(given !== undefined && { given }),
      ...(tookPart.length > 0 && { tookPart }),
      ...(checks.length > 0 && { needsCheck: true }),
    };
  });
  return {
    counts,
    meetings: timetable.meetings.map(({ began }) => began),
    questions: graded.map((column) => ({
      number: column.number,
      lesson: lessonTitleOf(column, stored),
      part: column.part,
      text: stored.history.sourceTextOf(column.asked),
      isCounted: column.isCounted,
      vote: column.vote,
      ...(counts !== 'any' && column.pointFor === 'any' && { isForAnswering: true }),
      ...(Object.keys(column.correction).length > 0 && { isCorrected: true }),
      ...(column.asked.question.goal !== undefined && { isGoal: true }),
      ...(column.repeatedBy !== null && { isSuperseded: true }),
    })),
    ...(polls.length > 0 && {
      polls: polls.map(({ number, asked, isCounted }) => ({ number, text: asked.question.text, isCounted })),
    }),
    ...(timetable.parts.length > 0 && { parts: timetable.parts.map(({ part }) => part) }),
    students,
  };
}

function isPoll({ asked, repeatedBy }: Column): boolean {
  const { role, question, repeats } = asked;
  const isVote = role === null && question.goal === undefined && question.topic?.kind !== 'what-if';
  return isVote && repeats === undefined && repeatedBy === null;
}

function markOf(column: FilledColumn, { index, given }: FilledRow): Mark | null {
  const result = column.results[index] ?? null;
  if (result === null || result.last.isRight === null) return null;
  const { first, attempt } = result;
  const isBeforeDiscussion = first.vote !== null && first.round === 0;
  return {
    first: isBeforeDiscussion ? first.isRight : null,
    final: result.last.isRight,
    hasPoint:
      given.includes(column) || (column.isCounted && earnsPoint(cellOf(column, result), column.pointFor)),
    ...(attempt.number !== column.number && { carriedFrom: attempt.number }),
  };
}

/** One record for each time that somebody joined, so that erasing one leaves others with the same ID alone. */
export function studentRecordsOf({ roster, questions, marking }: MarkSources): StudentRecord[] {
  const { byRecord } = studentRowsOf(roster, marking.current);
  return roster.withFormer.map((person) => {
    const seat = roster.placeOf(person);
    const kept = keptRecordOf(marking.current, person);
    return {
      person,
      ...roster.identityOf(person),
      answers: questions.current.asked.filter((asked) => answerOf(votedQuestion(asked), person) !== null)
        .length,
      hasLeft: !roster.has(person),
      row: byRecord.get(person)?.index ?? failInvariant('every record is in a row'),
      ...(kept !== person && { combinedInto: kept }),
      ...(seat !== null && { seat: { cluster: seat.cluster, node: seat.node } }),
    };
  });
}
