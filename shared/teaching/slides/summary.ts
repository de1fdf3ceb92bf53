import { CAPTION_WORDS_MAX, SLIDE_WORDS_MAX } from '../legibility.ts';
import type { SlideOf } from '../slide-spec.ts';
import type { SlideKind } from './kind.ts';

export const summary: SlideKind<SlideOf<'summary'>> = {
  announces: () => 'summary',
  plan: (spec, builder) => ({
    ...builder.slideWithExcerpt(spec, builder.lesson.summary),
    section: 'summary',
  }),
  defaultNote: ({ words }) => words.hint,
  text({ takeaway }, _, lesson) {
    if (lesson.summary !== undefined) return { texts: [takeaway], max: CAPTION_WORDS_MAX };
    const { headline, explains, term } = lesson.words;
    const point = takeaway === undefined ? [headline, explains] : [takeaway];
    return { texts: [...point, term?.name, term?.definition], max: SLIDE_WORDS_MAX };
  },
};
