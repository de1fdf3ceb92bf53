import type { AskedQuestion } from '../../../shared/teaching/asked-question.ts';
import { allGrades, answerOf, gradeFor, isAnswerRight } from '../../../shared/teaching/question-results.ts';
import type { Gradebook } from '../../../shared/wire/gradebook.ts';
import type { PersonId } from '../../clusters/seats/connection.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import { supersededQuestions } from './finished-lessons.ts';

type Mark = Gradebook['students'][number]['marks'][number];

/** A row for each student who is in the class. The names and IDs of those who left are not kept. */
export function gradebookOf({
  questions,
  roster,
  history,
}: Pick<StoredClassroom, 'questions' | 'roster' | 'history'>): Gradebook {
  const graded = [...questions.current.asked.entries()].filter(([, asked]) => isGraded(asked));
  const superseded = supersededQuestions({ questions, history });
  return {
    questions: graded.map(([i, asked]) => ({
      number: i + 1,
      lesson: history.lessonOf(asked.role?.act)?.title ?? null,
      text: asked.question.text,
      ...(superseded.has(asked) ? { isSuperseded: true } : {}),
    })),
    students: roster.all.map((person) => {
      const studentId = roster.studentIdOf(person);
      return {
        name: roster.nameOf(person) ?? '',
        ...(studentId === undefined ? {} : { studentId }),
        marks: graded.map(([, asked]) => markOf(asked, person, roster.clustersOf(person))),
      };
    }),
  };
}

/** A goal that nobody reached is graded too; a question that nothing decided is not. */
function isGraded(asked: AskedQuestion): boolean {
  const grades = allGrades(asked);
  if (asked.question.goal !== undefined) return asked.is === 'graded';
  return asked.is !== 'open' && grades.some(({ right }) => right !== null);
}

function markOf(asked: AskedQuestion, person: PersonId, clusters: readonly string[]): Mark {
  if (asked.question.goal !== undefined) {
    const grade = gradeFor(asked, clusters);
    return grade === undefined ? null : { first: null, final: grade.right !== null };
  }
  const final = isAnswerRight(asked, answerOf(asked, person), clusters);
  if (final === null) return null;
  return { first: isAnswerRight(asked, asked.votes[0]?.[person] ?? null, clusters), final };
}
