import { BESIDE_PICTURE_WORDS_MAX, SLIDE_WORDS_MAX } from '../legibility.ts';
import type { SlideOf } from '../slide-spec.ts';
import { gradeQuestion } from './events.ts';
import type { SlideKind } from './kind.ts';

export const result: SlideKind<SlideOf<'result'>> = {
  announces: () => 'result',
  plan(spec, builder) {
    builder.finishRun();
    const slide = builder.slide(spec);
    return {
      ...slide,
      section: 'result',
      isPictured: true,
      pictureAt: Math.min(spec.at ?? Infinity, slide.pictureAt),
    };
  },
  onEnter: (entry) => gradeQuestion(entry, 'prediction', entry.graded),
  defaultNote: ({ words }) => words.explains,
  text: (_, { votesOnly }, { words: { headline, question, choices, term } }) =>
    votesOnly === true
      ? { texts: [headline, question, ...choices], max: SLIDE_WORDS_MAX }
      : { texts: [headline, ...choices, term?.name, term?.definition], max: BESIDE_PICTURE_WORDS_MAX },
  fields: ({ votesOnly }) =>
    votesOnly === true ? [{ field: 'picture' }] : [{ field: 'picture' }, { field: 'beats' }],
};
