import { pagesOf } from './boards/boards.ts';
import { t } from './messages.ts';
import { plain, type Section, type StoryStep } from './step.ts';

/** A round's prediction as the class saw it before the cut: with its votes, and without its answer. */
export function predictionSteps({ chapter, own, questions }: Section): StoryStep[] {
  const common = { key: 'predict', entrance: 'question', label: t('prediction.votes') } as const;
  if (chapter?.kind === 'board') {
    const asked = pagesOf(chapter)?.askedPrediction?.(chapter.content, own?.content);
    return asked == null ? [] : [{ ...common, ...asked, notes: [] }];
  }
  const question = questions.findLast(({ prediction }) => prediction !== undefined);
  if (chapter?.kind !== 'round' || chapter.round === null || question === undefined) return [];
  const figure = { kind: 'votes', question, showsAnswer: false } as const;
  return [{ ...common, heading: question.text, figure, notes: question.rule.map(plain) }];
}
