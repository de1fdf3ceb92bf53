import { t as comparisonText } from '../../../features/canvas/comparison/messages.ts';
import { withPredictionTexts } from '../../../features/canvas/prediction/texts.ts';
import type { QuestionView } from '../../../text/questions.ts';
import type { StudentState } from '../student-state.svelte.ts';
import { t as mergeText } from './merge/messages.ts';

/** A prediction or vote in the words on the screen, for a screen reader. A teacher's own question stays as typed. */
export function wordQuestion(question: QuestionView, { painting }: StudentState): QuestionView {
  const about = painting.view?.votes.find(({ number }) => number === question.number)?.about;
  if (about === undefined) return withPredictionTexts(question);
  const text = about === 'merge-rule' ? mergeText('vote.heading') : comparisonText(`question.${about}`);
  return { ...question, text };
}
