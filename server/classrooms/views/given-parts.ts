import { canvasSetupOf } from '#shared/boards/canvas/setups.ts';
import { liveRoundOf } from '#shared/lessons/courses.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { ClusterKind } from '#shared/round/ready-form.ts';
import type { Act } from '../state/classroom-state.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import { boardOfAct, storyOf } from '../teaching/round/boards.ts';

type Sources = Pick<StoredClassroom, 'history' | 'questions'>;

/** The IDs of what a class has had, oldest first: lessons that closed a vote, and live rounds that were revealed. */
export function givenParts({ history, questions }: Sources): string[] {
  const voted = new Set(
    questions.current.asked.flatMap(({ is, question }) => (is === 'open' ? [] : question.lesson)),
  );
  return history.all.flatMap((act) => {
    const id = lessonOrRoundOf(act);
    if (id === null) return [];
    return (act.lesson === null ? hasHadReveal(act) : voted.has(id)) ? id : [];
  });
}

/** The live class's set-ups whose result the class has seen. A class may have left it after any of the three. */
export function revealedSetups({ history }: Sources): string[] {
  return history.all
    .filter((act) => act.lesson === null && hasHadReveal(act))
    .flatMap(({ results, played }): readonly ClusterKind[] | ClusterKind => results ?? played ?? [])
    .flatMap((cluster) => canvasSetupOf(cluster)?.id ?? []);
}

/** The ID of an act's lesson or live round. Null in free play. */
export function lessonOrRoundOf(act: Act): string | null {
  return act.lesson?.id ?? liveRoundOf(boardOfAct(act))?.id ?? null;
}

/** The class may have begun another round since. */
export function hasHadReveal(act: Act): boolean {
  return isRevealed(act.round?.phase ?? 'lobby') || storyOf(act).hasResults(act);
}
