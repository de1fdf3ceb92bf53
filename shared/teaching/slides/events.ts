import { indexOfRole, type QuestionEvent } from '../questions/question-events.ts';
import type { Question } from '../questions/question.ts';
import type { Graded, SlideEntry } from './kind.ts';

export function askQuestion(
  { act, clusters }: SlideEntry,
  kind: 'prediction' | 'apply',
  question: Question | null,
): QuestionEvent[] {
  if (question === null) return [];
  const ref = `lesson-${act}-${kind}`;
  return [{ kind: 'ask', question, ref, role: { act, kind }, askedAt: clusters }];
}

export function closeQuestion(
  { questions, act }: SlideEntry,
  kind: 'prediction' | 'ballot',
): QuestionEvent[] {
  const index = indexOfRole(questions, { act, kind });
  return index === null ? [] : [{ kind: 'close', index }];
}

export function gradeQuestion(
  { questions, act }: SlideEntry,
  kind: 'prediction' | 'apply',
  graded: Graded | null,
): QuestionEvent[] {
  const index = indexOfRole(questions, { act, kind });
  return index === null || graded === null ? [] : [{ kind: 'grade', index, ...graded }];
}
