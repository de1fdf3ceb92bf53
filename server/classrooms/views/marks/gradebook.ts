import { failInvariant } from '#shared/base/assert.ts';
import { answerOf } from '#shared/teaching/questions/question-results.ts';
import { votedQuestion } from '#shared/teaching/questions/replaced-prediction.ts';
import type { Gradebook, GradebookScope, StudentRecord } from '#shared/wire/gradebook.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { Roster } from '../../state/roster.ts';
import { partOfQuestion, sourceTitleOf } from '../class-parts.ts';
import { combineRows, groupRows, rankedMark, type RankedMark, type Row } from './combine-rows.ts';
import { coverageOf, type Coverage } from './gradebook-scope.ts';
import { countedAttempt, hasAnswered, isGraded, markOf, type Attempt } from './marks.ts';
import type { ActTimes, MarkSources } from './occasions.ts';

/** `attempts`: those that the column stands for. The last graded attempt at a question stands for all of them. */
export type Column = Attempt & { readonly attempts: readonly Attempt[]; readonly isSuperseded: boolean };

/** A row for each student who is in the class, or who left it with marks. No mark is carried into a scope from outside. */
export function gradebookOf(
  stored: MarkSources,
  scope: GradebookScope = {},
  actTimes: ActTimes = new Map(),
): Gradebook {
  const { roster, history } = stored;
  const everybody = roster.withFormer;
  const { questions, parts } = coverageOf(stored, scope, actTimes);
  const columns = markedColumns(questions, roster);
  const polls = questions
    .filter((attempts) => !attempts.some((attempt) => hasMarks(attempt, roster)))
    .flatMap((attempts) => attempts.slice(-1).map((last) => ({ ...last, attempts })))
    .filter(({ asked }) => asked.role === null && asked.question.goal === undefined)
    .sort(byNumber);
  const rows = everybody.map((person) => {
    const row = rowOf(person, columns, roster);
    const unmarked = [...columns.filter((_, i) => row.marks[i] === null), ...polls]
      .filter(({ attempts }) => attempts.some((attempt) => hasAnswered(attempt, person)))
      .map(({ number }) => number);
    const tookPart = parts.flatMap(({ part, people }) => (people.has(person) ? part.id : []));
    return { ...row, unmarked, tookPart };
  });
  return {
    questions: columns.map(({ number, asked, isSuperseded }) => {
      const lesson = history.lessonOf(asked.role?.act);
      return {
        number,
        lesson: lesson && sourceTitleOf(lesson),
        part: partOfQuestion(asked, history.all).id,
        text: history.sourceTextOf(asked),
        ...(asked.question.goal !== undefined && { isGoal: true }),
        ...(isSuperseded ? { isSuperseded } : {}),
      };
    }),
    ...(polls.length === 0
      ? {}
      : { polls: polls.map(({ number, asked }) => ({ number, text: asked.question.text })) }),
    ...(parts.length === 0 ? {} : { parts: parts.map(({ part }) => part) }),
    students: combineRows(rows),
  };
}

/** One record for each time that somebody joined, so that erasing one leaves others with the same ID alone. */
export function studentRecordsOf(stored: MarkSources): StudentRecord[] {
  const { roster, questions } = stored;
  const columns = markedColumns(coverageOf(stored, {}, new Map()).questions, roster);
  const groups = groupRows(
    roster.withFormer.map((person) => ({ person, ...rowOf(person, columns, roster) })),
  );
  const rows = new Map(groups.flatMap((group, row) => group.map(({ person }) => [person, row] as const)));
  return roster.withFormer.map((person) => {
    const seat = roster.placeOf(person);
    return {
      person,
      ...roster.identityOf(person),
      answers: questions.current.asked.filter((asked) => answerOf(votedQuestion(asked), person) !== null)
        .length,
      hasLeft: !roster.has(person),
      row: rows.get(person) ?? failInvariant('every record is in a row'),
      ...(seat !== null && { seat: { cluster: seat.cluster, node: seat.node } }),
    };
  });
}

/** The gradebook's columns, in the order in which their questions were asked. */
export function markedColumns(questions: Coverage['questions'], roster: Roster): Column[] {
  return questions.flatMap((attempts) => columnsOf(attempts, roster)).sort(byNumber);
}

/** The marks of one browser, before the rows of a student who joined several times are combined. */
export function rowOf(person: PersonId, columns: readonly Column[], roster: Roster): Row {
  return { ...roster.claimOf(person), marks: columns.map((column) => markIn(column, person, roster)) };
}

function hasMarks(attempt: Attempt, roster: Roster): boolean {
  return isGraded(attempt) && roster.withFormer.some((person) => markOf(attempt, person, roster) !== null);
}

function byNumber(a: Attempt, b: Attempt): number {
  return a.number - b.number;
}

function columnsOf(attempts: readonly Attempt[], roster: Roster): Column[] {
  const graded = attempts.filter((attempt) => hasMarks(attempt, roster));
  return graded.map((attempt) => {
    const isSuperseded = attempt !== graded.at(-1);
    return { ...attempt, attempts: isSuperseded ? [attempt] : attempts, isSuperseded };
  });
}

function markIn(column: Column, person: PersonId, roster: Roster): RankedMark | null {
  const counted = countedAttempt(
    column.attempts.filter(({ asked }) => asked.is !== 'open'),
    person,
    roster,
  );
  if (counted === undefined) return null;
  const carried = counted.number === column.number ? {} : { carriedFrom: counted.number };
  return rankedMark({ ...counted.mark, ...carried }, counted, person);
}
