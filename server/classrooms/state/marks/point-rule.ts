import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { isGradable } from '#shared/teaching/questions/question.ts';
import type { PointRule } from '#shared/wire/points.ts';
import { countedVoteOf, type Marking } from './marking.ts';

/** Whether it asks what an experiment will show: a lesson's opening question, or any other that a run decides. */
export function isPrediction({ question, role }: AskedQuestion): boolean {
  if (question.goal !== undefined) return false;
  if (role !== null) return role.kind === 'prediction';
  return isGradable(question) || question.topic?.kind === 'what-if';
}

/** What earns the point of the question with this number, if it counts. */
export function pointForOf(marking: Marking, number: number, asked: AskedQuestion): PointRule {
  const isForAnswering = marking.counts === 'any' || (marking.predictions === 'any' && isPrediction(asked));
  return isForAnswering ? 'any' : countedVoteOf(marking, number);
}
