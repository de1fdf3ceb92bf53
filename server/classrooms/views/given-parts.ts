import { liveRoundOf } from '#shared/lessons/courses.ts';
import { isRevealed } from '#shared/round/phases.ts';
import { phaseOf } from '../state/act-phase.ts';
import type { Act } from '../state/classroom-state.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import { boardStoryOf } from './story/sources.ts';

/** The IDs of what a class has had, oldest first: lessons that closed a vote, and live rounds that were revealed. */
export function givenParts({ history, questions }: StoredClassroom): string[] {
  const voted = new Set(
    questions.current.asked.flatMap(({ is, question }) => (is === 'open' ? [] : question.lesson)),
  );
  return history.all.flatMap((act) => {
    const { lesson, setup, canvas } = act;
    if (lesson !== null) return voted.has(lesson.id) ? lesson.id : [];
    const played = liveRoundOf(setup, canvas !== undefined);
    return played && hasHadReveal(act) ? played.id : [];
  });
}

/** The class may have begun another round since. */
function hasHadReveal(act: Act): boolean {
  const { rounds = [], round } = act;
  if (isRevealed(phaseOf(act) ?? 'lobby')) return true;
  if (round === undefined) return rounds.some(({ result }) => result !== undefined);
  return (boardStoryOf(act)?.chapters(round).length ?? 0) > 0;
}
