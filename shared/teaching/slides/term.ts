import { SLIDE_WORDS_MAX } from '../legibility.ts';
import { LessonError } from '../lesson-error.ts';
import type { SlideOf } from '../slide-spec.ts';
import { isAfterResult } from './checks.ts';
import type { SlideKind } from './kind.ts';

export const term: SlideKind<SlideOf<'term'>> = {
  announces: () => 'result',
  check(_, at) {
    if (!isAfterResult(at)) throw new LessonError(at.place, 'must come after the result');
    if (at.lesson.words.term === undefined)
      throw new LessonError('words.term', 'is missing: a slide of kind term shows it');
  },
  plan: (spec, builder) => ({
    ...builder.slide(spec),
    section: builder.slides.at(-1)?.spec.kind === 'reveal' ? 'result' : builder.followUpSection,
  }),
  defaultNote: ({ words }) => words.explains,
  text: ({ caption }, _, { words }) => ({
    texts: [words.term?.name, words.term?.definition, caption],
    max: SLIDE_WORDS_MAX,
  }),
};
