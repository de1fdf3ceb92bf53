import { allAnswers, answerOf } from '../../../shared/teaching/questions/question-results.ts';
import type { Gradebook, Mark, StudentRecord } from '../../../shared/wire/gradebook.ts';
import type { PersonId } from '../../clusters/seats/connection.ts';
import type { Identity, Roster } from '../state/roster.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import { combineRows } from './combine-rows.ts';
import { attemptsByQuestion, countedAttempt, isGraded, markOf, type Attempt } from './marks.ts';

type Sections = Pick<StoredClassroom, 'questions' | 'roster' | 'history'>;

/** `attempts`: all graded attempts at the column's question. */
type Column = Attempt & { readonly attempts: readonly Attempt[]; readonly isSuperseded: boolean };

/** A row for each student who is in the class, or who left it with marks. */
export function gradebookOf(stored: Sections): Gradebook {
  const { roster, history } = stored;
  const questions = attemptsByQuestion(stored);
  const columns = questions.flatMap(columnsOf).sort((a, b) => a.number - b.number);
  const polls = questions
    .flat()
    .filter((one) => one.asked.role === null && !isGraded(one) && allAnswers(one.asked).length > 0);
  const rows = roster.withFormer.map((person) => {
    const marks = columns.map((column) => markIn(column, person, roster));
    const unmarked = [...columns.filter((_, i) => marks[i] === null), ...polls]
      .filter(({ asked }) => answerOf(asked, person) !== null)
      .map(({ number }) => number);
    return { ...identityOf(person, roster), marks, ...(unmarked.length === 0 ? {} : { unmarked }) };
  });
  return {
    questions: columns.map(({ number, asked, isSuperseded }) => ({
      number,
      lesson: history.lessonOf(asked.role?.act)?.title ?? null,
      text: asked.question.text,
      ...(isSuperseded ? { isSuperseded } : {}),
    })),
    ...(polls.length === 0
      ? {}
      : { polls: polls.map(({ number, asked }) => ({ number, text: asked.question.text })) }),
    students: combineRows(rows),
  };
}

/** One record for each time that somebody joined, so that erasing one leaves others with the same ID alone. */
export function studentRecordsOf({ roster, questions }: Sections): StudentRecord[] {
  return roster.withFormer.map((person) => ({
    person,
    ...identityOf(person, roster),
    answers: questions.current.asked.filter((asked) => answerOf(asked, person) !== null).length,
    hasLeft: !roster.has(person),
  }));
}

function columnsOf(attempts: readonly Attempt[]): Column[] {
  const graded = attempts.filter(isGraded);
  return graded.map((attempt) => ({ ...attempt, attempts: graded, isSuperseded: attempt !== graded.at(-1) }));
}

function markIn(column: Column, person: PersonId, roster: Roster): Mark | null {
  if (column.isSuperseded) return markOf(column, person, roster);
  const counted = countedAttempt(column.attempts, person, roster);
  if (counted === undefined) return null;
  return counted.number === column.number ? counted.mark : { ...counted.mark, carriedFrom: counted.number };
}

function identityOf(person: PersonId, roster: Roster): Identity {
  const studentId = roster.studentIdOf(person);
  return { name: roster.nameOf(person) ?? '', ...(studentId === undefined ? {} : { studentId }) };
}
