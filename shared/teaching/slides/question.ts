import { BESIDE_PICTURE_WORDS_MAX } from '../checks/legibility.ts';
import { predictionOf } from '../questions/lesson-questions.ts';
import { MAIN_RUN } from '../planning/scripts.ts';
import type { SlideOf } from '../slide-spec.ts';
import { askQuestion } from './events.ts';
import type { SlideKind } from './kind.ts';
import { printQuestion } from './print.ts';
import { withoutQuestionPicture } from './without-run.ts';

export const question: SlideKind<SlideOf<'question'>> = {
  allowsSecondVote: true,
  announces: () => 'question',
  runs: ({ about }) => [about?.run ?? MAIN_RUN],
  plan(spec, builder) {
    builder.finishSetup();
    return { ...builder.withQuestionPicture(builder.slide(spec, spec.about?.run), spec), section: 'predict' };
  },
  onEnter: (entry) => askQuestion(entry, 'prediction', predictionOf(entry.plan.lesson)),
  text: ({ given }, _, { words }) => ({
    texts: [words.question, given, ...words.choices],
    max: BESIDE_PICTURE_WORDS_MAX,
  }),
  fields: () => [{ field: 'picture' }, { field: 'given' }],
  print: (_, source) => printQuestion(source, predictionOf(source.plan.lesson)),
  givesAnswer: () => false,
  withoutRun: withoutQuestionPicture,
};
