import { LIVE_ROUNDS } from '../../../shared/lessons/courses.ts';
import { isRevealed } from '../../../shared/round/phases.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';

/** The IDs of what a class has had, oldest first: lessons that closed a vote, and live rounds that were revealed. */
export function givenParts({ history, questions }: StoredClassroom): string[] {
  const voted = new Set(
    questions.current.asked.flatMap(({ is, question }) => (is === 'open' ? [] : question.lesson)),
  );
  return history.all.flatMap(({ lesson, setup, canvas, round }) => {
    if (lesson !== null) return voted.has(lesson.id) ? lesson.id : [];
    const played = canvas ? LIVE_ROUNDS[0] : LIVE_ROUNDS.find((live) => live.setup === setup);
    return played && isRevealed((canvas ?? round)?.phase ?? 'lobby') ? played.id : [];
  });
}
