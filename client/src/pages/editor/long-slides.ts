import { lookUp } from '#shared/base/table.ts';
import { countWords } from '#shared/teaching/checks/legibility.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { slideId } from '#shared/teaching/slide-spec.ts';
import { slideKind } from '#shared/teaching/slides/kinds.ts';
import { allSlides } from '#shared/teaching/slides/outline.ts';
import { t } from './text/places/messages.ts';

export type SlideLength = { readonly name: string; readonly words: number; readonly max: number };

/** The slides on which the author's own text is too long for the last row. The draft need not be valid. */
export function longSlides(lesson: Lesson): SlideLength[] {
  return allSlides(lesson, lesson.slides ?? [{ kind: 'question' }, { kind: 'result' }])
    .map((spec, index) => {
      const { texts, max } = slideKind(spec).text(
        lookUp(lesson.words.slides ?? {}, slideId(spec)) ?? {},
        spec,
        lesson,
      );
      const name = index > (lesson.slides?.length ?? 0) ? t.lookUp(`unnumbered.${spec.kind}`) : null;
      return { name: name ?? t('slide', { number: index }), words: countWords(texts.join(' ')), max };
    })
    .filter(({ words, max }) => words > max);
}
