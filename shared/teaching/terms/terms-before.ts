import { explanationOf } from '../explanation.ts';
import type { LessonPlan } from '../planning/plan.ts';
import { inLessonLanguage } from '../translation/lesson-scope.ts';
import { termsIn, type TermId } from './terms.ts';

/** The notes are rebuilt for every vote, and a plan's text never changes. */
const termsByPlan = new WeakMap<LessonPlan, readonly (readonly TermId[])[]>();

/** The terms that explanations have used before the slide at `index`. `path`: the slides that are shown, in order. */
export function termsBefore(plan: LessonPlan, path: readonly number[], index: number): TermId[] {
  const { lesson, slides } = plan;
  const bySlide =
    termsByPlan.get(plan) ??
    inLessonLanguage(lesson, () =>
      slides.map((slide) => {
        const explanation = explanationOf(lesson, slide);
        return termsIn(explanation?.paragraphs ?? [], explanation?.unmarkedTerms);
      }),
    );
  termsByPlan.set(plan, bySlide);
  return [...new Set(path.flatMap((slide) => (slide < index ? (bySlide[slide] ?? []) : [])))];
}
