import { explanationOf, writtenExplanation, type SlideExplanation } from '../explanation.ts';
import type { LessonPlan, PlannedSlide } from '../planning/plan.ts';
import { inLessonLanguage } from '../translation/lesson-scope.ts';
import type { RehearsalSummary } from './rehearsal-summary.ts';
import { compareContent, stillContent } from './rehearsed-content.ts';
import { slideId } from '../slide-spec.ts';
import { termAt } from '../slide-text.ts';
import type { Section } from '../slide.ts';
import { slideKind } from '../slides/kinds.ts';
import { isVotingSlide } from '../slides/outline.ts';
import type { PrintedContent, PrintSource } from '../slides/printed-content.ts';

/* A lesson's slides without a class, for printing and embedding. */

export type DeckSlide = {
  /** Links use it, so that they survive changes to the other slides. */
  readonly id: string;
  readonly section: Section;
  /** The name of the pictured run, in a lesson that has several. */
  readonly run: string | null;
  readonly givesAnswer: boolean;
  readonly content: PrintedContent;
  readonly explanation: SlideExplanation | null;
  /** Its explanation may build on the answer to an earlier question, even if the slide itself gives none away. */
  readonly followsQuestion: boolean;
};

export type Deck = {
  readonly title: string;
  /** What the lesson is for. */
  readonly purpose: SlideExplanation | null;
  readonly slides: readonly DeckSlide[];
  /** How many slides are left out because they show what a class has decided. */
  readonly omitted: number;
};

/** It has every branch of a fork, and no lobby. */
export function deckOf(plan: LessonPlan, rehearsal: RehearsalSummary): Deck {
  const slides = inLessonLanguage(plan.lesson, () => printSlides(plan, rehearsal));
  const purpose = writtenExplanation(plan.slides[0]?.words ?? {});
  return { title: plan.lesson.words.title, purpose, slides, omitted: plan.slides.length - 1 - slides.length };
}

function printSlides(plan: LessonPlan, rehearsal: RehearsalSummary): DeckSlide[] {
  const slides: DeckSlide[] = [];
  let isAfterQuestion = false;
  for (const [index, slide] of plan.slides.entries()) {
    const { spec, section } = slide;
    const source = printSource(plan, rehearsal, slide, index);
    const kind = slideKind(spec);
    const printed = kind.print(spec, source);
    if (printed === null) continue;
    const run = printed.namesRun === true && source.still.scene !== null ? source.still.run : null;
    const givesAnswer = kind.givesAnswer?.(spec, index > plan.questionSlide) ?? isAfterQuestion;
    const { content } = printed;
    const showsExplains = content.kind === 'answer' && content.scene === null;
    const explanation = showsExplains ? writtenExplanation(slide.words) : explanationOf(plan.lesson, slide);
    slides.push({
      id: slideId(spec),
      section,
      run,
      givesAnswer,
      content,
      explanation,
      followsQuestion: isAfterQuestion,
    });
    isAfterQuestion ||= isVotingSlide(spec);
  }
  return slides;
}

function printSource(
  plan: LessonPlan,
  rehearsal: RehearsalSummary,
  slide: PlannedSlide,
  index: number,
): PrintSource {
  const rehearsed = { plan, slide, still: rehearsal.stills[index] };
  return {
    plan,
    index,
    slide,
    still: stillContent(rehearsed),
    term: termAt(plan, index),
    answer: rehearsal.answer,
    comparison: (spec) => compareContent(rehearsed, spec, rehearsal.requests),
    preparedAt: (exercise) => rehearsal.stills[exercise]?.exercise,
  };
}
