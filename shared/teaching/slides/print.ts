import type { Exercise } from '../exercises/exercise.ts';
import { kindOf, type WallDisplay } from '../exercises/kinds.ts';
import { answerText, describeQuestion } from '../questions/question-results.ts';
import type { Question } from '../questions/question.ts';
import type { ExerciseView } from '../slide.ts';
import type { AnswerContent, PrintedSlide, PrintSource } from './printed-content.ts';

/* Printed content that several slide kinds share. */

/** A question without votes. */
export function printQuestion(
  { slide, still }: PrintSource,
  question: Question | null,
  exercise?: ExerciseView,
): PrintedSlide | null {
  if (question === null) return null;
  const { text, kind, choices } = describeQuestion({ question, role: null });
  const { number } = question;
  const range = number === undefined ? null : { min: number.min, max: number.max, unit: number.unit ?? '' };
  return {
    content: {
      kind: 'question',
      question: { text, kind, choices, range, isOpen: false, round: 1, answered: 0, students: 0 },
      given: slide.words.given ?? null,
      scene: still.scene,
      goal: null,
      exercise,
    },
  };
}

export function printAnswer(
  { still: { scene } }: PrintSource,
  question: Question,
  right: number | null,
  {
    headline = question.text,
    reason,
    term = null,
  }: Partial<Pick<AnswerContent, 'headline' | 'reason' | 'term'>>,
): PrintedSlide {
  const answer = right === null || question.goal !== undefined ? null : answerText(question, right);
  return {
    content: { kind: 'answer', headline, reason, answer, explanation: question.explains ?? '', scene, term },
    namesRun: true,
  };
}

/** An exercise that nobody has answered: its task, or with `reveal` what that slide shows of the solution. */
export function unansweredExercise(
  { plan, preparedAt }: PrintSource,
  { slide, task, words }: Exercise,
  reveal?: { readonly show: string | null },
): ExerciseView {
  const kind = kindOf(task);
  const prepared = preparedAt(slide);
  const display = {
    kind: task.kind,
    task: kind.task(prepared, null, new Map()),
    results:
      reveal === undefined ? null : kind.results(prepared, { entries: [], earlier: new Map() }, reveal.show),
  } as WallDisplay;
  const { details } = kind.form(task, words.options ?? {}, plan.lesson);
  return { hasDetails: details.length > 0, show: reveal?.show ?? null, display };
}
