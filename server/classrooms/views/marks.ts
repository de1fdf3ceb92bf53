import { canonical } from '#shared/base/json.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import {
  allAnswers,
  allGrades,
  answerOf,
  answersOf,
  gradeFor,
  isAnswerRight,
} from '#shared/teaching/questions/question-results.ts';
import type { Question } from '#shared/teaching/questions/question.ts';
import { markedQuestion } from '#shared/teaching/questions/replaced-prediction.ts';
import type { Mark } from '#shared/wire/gradebook.ts';
import type { PersonId } from '../../clusters/seats/connection.ts';
import type { Roster } from '../state/roster.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import { partOfQuestion, type Part } from './class-parts.ts';

/** One time that a question was asked. `number`: among all of the class's questions, from 1. */
export type Attempt = { readonly number: number; readonly asked: AskedQuestion };

/** For each distinct question, its attempts in order. There are several if its lesson or round was repeated. */
export function attemptsByQuestion({
  history,
  questions,
}: Pick<StoredClassroom, 'history' | 'questions'>): Attempt[][] {
  const attempts = new Map<string, Attempt[]>();
  const counts = new Map<string, number>();
  const keyOf = (asked: AskedQuestion, index: number): string => {
    const { role, question } = asked;
    const part = partOfQuestion(asked, history.all);
    if (part.kind === 'round') return `${part.id} ${subjectOf(question, part)}`;
    if (role === null || part.kind === 'polls') return `poll ${index}`;
    // Not by text or slide, which change when a lesson is edited between attempts.
    const ordinal = counts.get(`${role.act} ${role.kind}`) ?? 0;
    counts.set(`${role.act} ${role.kind}`, ordinal + 1);
    return `${part.id} ${role.kind} ${ordinal}`;
  };
  for (const [index, asked] of questions.current.asked.entries()) {
    const key = keyOf(asked, index);
    attempts.set(key, [...(attempts.get(key) ?? []), { number: index + 1, asked }]);
  }
  return [...attempts.values()];
}

/** What tells a round's questions apart. A prediction's text changes with the number of students. */
function subjectOf({ topic, text }: Question, { setup }: Part): string {
  if (topic?.kind === 'canvas-vote') return topic.about;
  if (topic?.kind === 'what-if') return `what-if ${topic.id}`;
  if (topic?.kind !== 'canvas') return text;
  // Outside the ready set-ups, a system's settings can change the answer.
  return setup === undefined ? canonical(topic.premise?.rule ?? text) : 'prediction';
}

/** A goal that nobody reached is graded too; a question that nothing decided, or that nobody answered, is not. */
export function isGraded({ asked }: Attempt): boolean {
  if (asked.question.goal !== undefined) return asked.is === 'graded';
  const isDecided = asked.is !== 'open' && allGrades(asked).some(({ right }) => right !== null);
  return isDecided && allAnswers(asked).length > 0;
}

/** The clusters whose grades count for a student: none, if they have missed a goal. */
export function gradedClustersOf({ number, asked }: Attempt, person: PersonId, roster: Roster): string[] {
  const isMissed = asked.question.goal !== undefined && roster.hasMissedGoal(person, number - 1);
  return isMissed ? [] : roster.clustersOf(person);
}

export function markOf(attempt: Attempt, person: PersonId, roster: Roster): Mark | null {
  const clusters = gradedClustersOf(attempt, person, roster);
  const asked = markedQuestion(attempt.asked, person, clusters);
  if (asked.question.goal !== undefined) {
    const grade = gradeFor(asked, clusters);
    return grade === undefined ? null : { first: null, final: grade.right !== null };
  }
  const final = isAnswerRight(asked, answerOf(asked, person), clusters);
  if (final === null) return null;
  return { first: isAnswerRight(asked, answersOf(asked, person)[0] ?? null, clusters), final };
}

/**
 * The last attempt in which a student got a mark. A goal stays reached, because it marks everybody who has a seat,
 * even with a closed page.
 */
export function countedAttempt(
  attempts: readonly Attempt[],
  person: PersonId,
  roster: Roster,
): (Attempt & { readonly mark: Mark }) | undefined {
  const marked = attempts.flatMap((attempt) => {
    const mark = markOf(attempt, person, roster);
    return mark === null ? [] : [{ ...attempt, mark }];
  });
  return (
    marked.findLast(({ asked, mark }) => asked.question.goal !== undefined && mark.final) ?? marked.at(-1)
  );
}

/** The attempts before the one that counts for a student or, with null, for the class. */
export function supersededQuestions(
  stored: Pick<StoredClassroom, 'history' | 'questions' | 'roster'>,
  person: PersonId | null,
): ReadonlySet<AskedQuestion> {
  const earlier = attemptsByQuestion(stored).flatMap((attempts) => {
    const own = person === null ? undefined : countedAttempt(attempts, person, stored.roster);
    const counted = own ?? attempts.findLast(isGraded) ?? attempts.at(-1);
    return attempts.filter(({ number }) => number < (counted?.number ?? 0));
  });
  return new Set(earlier.map(({ asked }) => asked));
}
