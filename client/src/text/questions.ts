import type { Prediction } from '#shared/boards/canvas/prediction.ts';
import type { QuestionPhrases } from '#shared/teaching/questions/phrase.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { PastQuestion } from '#shared/wire/past-question.ts';
import type { QuizView } from '#shared/wire/quiz.ts';
import {
  displayedValues,
  storedOutcomeKind,
  type DecidingRequest,
} from '#shared/teaching/questions/deciding-request.ts';
import { operationText, optionsText } from './operations.ts';
import { t } from './questions/messages.ts';

/** A question to the class, as the server sends it. */
export type QuestionView = NonNullable<ServerPayload<'question'>['question']> & {
  /** The facts of a canvas prediction. */
  readonly prediction?: Prediction;
  /** The messages of one of the guide's questions. */
  readonly phrases?: QuestionPhrases;
  /** Set if its right answer is known from the start. */
  readonly quiz?: QuizView;
};

/** The request that decided a question, in a sentence. */
export function decidingRequestText(deciding: DecidingRequest, node = deciding.node): string {
  const { got, error } = deciding;
  const kind = storedOutcomeKind(deciding);
  const request = operationText(deciding.request) + optionsText(deciding.request.options ?? null);
  if (kind !== 'ok') {
    const ending = kind === 'abandoned' || kind === 'unknown' ? 'unanswered' : kind;
    return t(`by.${ending}`, { node, request, hasError: error !== null, error: error ?? '' });
  }
  if (got === null) return t('by.ok', { node, request });
  return got === ''
    ? t('by.returnedNothing', { node, request })
    : t('by.returned', { node, request, value: displayedValues(got) });
}

/** A number with the unit that the question's author typed. */
export function numberText(value: number, unit: string): string {
  return unit === '' ? String(value) : `${value} ${unit}`;
}

/** In characters. */
const SHORT_ANSWER_MAX = 12;

/** The teacher's right answer as a headline. Under the word “Question”, a bare number or letter would look like the question's. */
export function keyHeadline(answer: string): string {
  return /^\p{Nd}/u.test(answer) || answer.length <= SHORT_ANSWER_MAX
    ? t('answerIs', { result: answer })
    : answer;
}

export function numberLabel(min: number, max: number, unit: string): string {
  return unit === '' ? t('numberLabel', { min, max }) : t('numberLabelWithUnit', { min, max, unit });
}

/** What came true, in the words of the question; null where the run has not said it. */
export function happenedIn(
  question: Pick<PastQuestion, 'kind' | 'choices' | 'unit' | 'right' | 'found'>,
): string | null {
  const { kind, choices, unit, right, found } = question;
  if (kind === 'number') return found === null ? null : numberText(found, unit);
  const came = right.flatMap((clusters, place) => (clusters === 0 ? [] : [place]));
  if (kind === 'goal') return came.length === 0 ? t('goalMissed') : t('goalReached');
  return came.length === 0 ? null : came.map((place) => choices[place] ?? '').join(' / ');
}

/** An answer in the words of the question. */
export function answerText(
  { kind, choices, unit }: Pick<PastQuestion, 'kind' | 'choices' | 'unit'>,
  answer: number,
): string {
  return kind === 'number' ? numberText(answer, unit) : (choices[answer] ?? '');
}

/** A student's last answer, with its mistake if the choice alone would look right. Only lessons have those. */
export function ownAnswerText(question: PastQuestion, answer: number): string {
  const text = answerText(question, answer);
  return question.mistake === undefined
    ? text
    : t('withMistake', { answer: text, mistake: question.mistake });
}

/** The indexes of the choices that came true. `right`: by choice, in how many clusters it did. */
export function rightIndexes(right: readonly number[] | null): number[] {
  return (right ?? []).flatMap((clusters, index) => (clusters > 0 ? index : []));
}
