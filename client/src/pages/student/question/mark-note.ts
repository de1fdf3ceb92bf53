import type { QuestionView } from '#client/src/text/questions.ts';
import { joinSentences } from '#shared/text/lists.ts';
import { t } from './messages.ts';

type MarkedQuestion = Pick<QuestionView, 'is' | 'vote' | 'pointFor' | 'mark' | 'isKeyCorrected'>;

/** Says which answer counts, and then how it was marked. Empty where the verdict on the student's one answer says it all. */
export function markNoteOf(question: MarkedQuestion): string {
  const { is, vote, pointFor, isKeyCorrected = false } = question;
  if (is !== 'graded') return vote === 2 && pointFor !== undefined ? t(`counts.${pointFor}`) : '';
  return joinSentences(isKeyCorrected && t('mark.corrected'), markText(question));
}

function markText({ vote, pointFor, mark, isKeyCorrected }: MarkedQuestion): string | null {
  if (mark === undefined || pointFor === undefined) return null;
  if (pointFor === 'any') return t('mark.any');
  if (mark === 'other-device') return t('mark.otherDevice');
  return vote === 2 || isKeyCorrected === true ? t(`mark.${mark}`, { vote: pointFor }) : null;
}
