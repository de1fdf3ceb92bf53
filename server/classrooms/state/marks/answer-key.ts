import { isRight } from '#shared/teaching/questions/answers.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { isRightBy, type CorrectedKey } from '#shared/teaching/questions/corrected-key.ts';
import { allGrades, isAnswerRight } from '#shared/teaching/questions/question-results.ts';
import type { Act } from '../classroom-state.ts';

/** Whether a vote is right; null if nothing says. `clusters` is called only if their right answers differ. */
export type AnswerKey = (vote: number, clusters: () => readonly string[]) => boolean | null;

/** Whether the class has seen a right answer. A goal has one once it is graded, even if nobody reached it. */
export function isKeyShown(asked: AskedQuestion): boolean {
  if (asked.question.goal !== undefined) return asked.is === 'graded';
  return asked.is !== 'open' && allGrades(asked).some(({ right }) => right !== null);
}

/** A stored vote can still say `open` although its class or its lesson is over. It then takes no more answers. */
export function isVoteOpen({ is, role }: AskedQuestion, acts: readonly Act[]): boolean {
  return is === 'open' && acts.at(-1)?.results === null && (role === null || role.act === acts.length);
}

/** The right choices or numbers without any correction: those of the clusters, or else the one that came with the question. */
export function rightAnswersOf(asked: AskedQuestion): number[] {
  if (isKeyShown(asked)) return [...new Set(allGrades(asked).flatMap(({ right }) => right ?? []))];
  // Only a lesson's check verifies `expected`.
  const known = asked.key ?? (asked.role === null ? undefined : asked.question.expected);
  return known === undefined ? [] : [known];
}

/** Whether it is an exercise with marks that was never revealed, so that only a rehearsal can tell its right votes. */
export function needsRehearsal(asked: AskedQuestion): boolean {
  return asked.exercise !== undefined && asked.exercise.rightVotes !== null && !isKeyShown(asked);
}

/** `corrected` replaces the question's own key, in every cluster. */
export function answerKeyOf(asked: AskedQuestion, corrected?: CorrectedKey): AnswerKey {
  if (corrected !== undefined) return (vote) => isRightBy(corrected, vote);
  const [key] = rightAnswersOf(asked);
  if (key === undefined) return () => null;
  if (isKeyShown(asked) && allGrades(asked).some(({ right }) => right !== key))
    return (vote, clusters) => isAnswerRight(asked, vote, clusters());
  return (vote) => asked.exercise?.rightVotes?.includes(vote) ?? isRight(asked.question, vote, key);
}
