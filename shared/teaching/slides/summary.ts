import { CAPTION_WORDS_MAX, SLIDE_WORDS_MAX } from '../checks/legibility.ts';
import type { SlideOf } from '../slide-spec.ts';
import type { SlideKind } from './kind.ts';

export const summary: SlideKind<SlideOf<'summary'>> = {
  announces: () => 'summary',
  plan: (spec, builder) => ({
    ...builder.slideWithExcerpt(spec, builder.lesson.summary),
    section: 'summary',
  }),
  defaultNote: ({ words }) => words.hint,
  defaultFaq: ({ words }) => [{ question: words.interview, answer: words.answer }],
  text({ takeaway }, _, lesson) {
    if (lesson.summary !== undefined) return { texts: [takeaway], max: CAPTION_WORDS_MAX };
    const { headline, explains, term } = lesson.words;
    const point = takeaway === undefined ? [headline, explains] : [takeaway];
    return { texts: [...point, term?.name, term?.definition], max: SLIDE_WORDS_MAX };
  },
  print(_, { plan, slide, still: { scene }, term }) {
    const { title, headline = title, explains: explanation } = plan.lesson.words;
    const takeaway = slide.words.takeaway ?? null;
    return {
      content: { kind: 'summary', takeaway, headline, explanation, scene, term, prediction: [], apply: [] },
    };
  },
};
