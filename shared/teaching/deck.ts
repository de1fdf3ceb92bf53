import { unreachable } from '../base/assert.ts';
import type { Scene } from '../scene/scene.ts';
import { exerciseAround } from './exercises/exercise.ts';
import { kindOf, type WallDisplay } from './exercises/kinds.ts';
import { branchOf, forkAround } from './forks.ts';
import { applyQuestionOf, predictionOf } from './lesson-questions.ts';
import type { LessonPlan } from './plan.ts';
import { answerText, describeQuestion } from './question-results.ts';
import type { Question } from './question.ts';
import type { RehearsalSummary } from './rehearsal-summary.ts';
import { compareContent, stillContent, type RehearsedSlide } from './rehearsed-content.ts';
import { slideId } from './slide-spec.ts';
import { runLabelIfSeveral, termAt } from './slide-text.ts';
import type { ExerciseView, Section, SlideContent, Term } from './slide.ts';
import { isOwnScene } from './slides/builder.ts';

/* A lesson's slides without a class, for printing and embedding. */

/** An answer or a term, with the picture that shows it or else its explanation. */
export type AnswerContent = {
  readonly kind: 'answer';
  readonly headline: string;
  readonly answer: string | null;
  readonly scene: Scene | null;
  readonly explanation: string;
  readonly term: Term | null;
};

type DeckContent =
  | Extract<SlideContent, { kind: 'scene' | 'compare' | 'summary' }>
  | (Extract<SlideContent, { kind: 'question' }> & { readonly exercise: ExerciseView | undefined })
  | { readonly kind: 'reveal'; readonly caption: string; readonly exercise: ExerciseView }
  | { readonly kind: 'term'; readonly caption: string; readonly term: Term }
  | AnswerContent;

export type DeckSlide = {
  /** Links use it, so that they survive changes to the other slides. */
  readonly id: string;
  readonly section: Section;
  /** The name of the pictured run, in a lesson that has several. */
  readonly run: string | null;
  readonly givesAnswer: boolean;
  readonly content: DeckContent;
};

export type Deck = {
  readonly title: string;
  readonly slides: readonly DeckSlide[];
  /** How many slides are left out because they show what a class has decided. */
  readonly omitted: number;
};

type Source = RehearsedSlide & { readonly index: number; readonly rehearsal: RehearsalSummary };

/** It has every branch of a fork, and no lobby. */
export function deckOf(plan: LessonPlan, rehearsal: RehearsalSummary): Deck {
  const slides = plan.slides.flatMap((slide, index): DeckSlide[] => {
    const source = { plan, slide, index, rehearsal, still: rehearsal.stills[index] };
    const content = contentOf(source);
    if (content === null) return [];
    const hasRun = (content.kind === 'scene' || content.kind === 'answer') && content.scene !== null;
    // In a lesson played by hand, the main run is named after the class.
    const run =
      hasRun && !(plan.isByHand && isOwnScene(slide.spec)) ? runLabelIfSeveral(plan.lesson, slide.run) : null;
    return [
      { id: slideId(slide.spec), section: slide.section, run, givesAnswer: givesAnswer(source), content },
    ];
  });
  return { title: plan.lesson.words.title, slides, omitted: plan.slides.length - 1 - slides.length };
}

/** Only the questions, and the scenes that set up the prediction, give none. */
function givesAnswer({ plan, slide: { spec }, index }: Source): boolean {
  if (spec.kind === 'question' || spec.kind === 'apply') return false;
  if (index > plan.questionSlide) return true;
  if (spec.kind === 'scene') return branchOf(spec) !== undefined;
  if (spec.kind === 'exercise' || spec.kind === 'fork') return false;
  return plan.slides.slice(0, index).some((earlier) => ['exercise', 'fork'].includes(earlier.spec.kind));
}

function contentOf(source: Source): DeckContent | null {
  const { plan, slide, index, rehearsal } = source;
  const { lesson } = plan;
  const { spec, words } = slide;
  const still = stillContent(source);
  const { scene, caption } = still;
  const term = termAt(plan, index);
  switch (spec.kind) {
    case 'lobby':
    case 'ballot':
    case 'debrief':
    case 'seats':
    case 'moment':
    case 'plot':
      return null;
    case 'scene':
      return isOwnScene(spec) && followsDecisions(source) ? null : still;
    case 'recap':
      return still;
    case 'compare':
      return compareContent(source, spec, rehearsal.requests);
    case 'question':
      return questionContent(source, predictionOf(lesson));
    case 'apply':
      return questionContent(source, applyQuestionOf(lesson));
    case 'fork':
      return questionContent(source, forkAround(plan, index)?.question ?? null);
    case 'exercise':
    case 'reveal':
      return exerciseContent(source);
    case 'result':
      return { ...answerContent(predictionOf(lesson), rehearsal.answer, lesson.words.headline), scene, term };
    case 'apply-result': {
      const question = applyQuestionOf(lesson);
      const headline = 'id' in spec ? `${caption} ${still.outcome ?? ''}`.trim() : undefined;
      return (
        question && { ...answerContent(question, question.expected ?? null, headline), scene, term: null }
      );
    }
    case 'term':
      if (scene === null) return term && { kind: 'term', caption, term };
      return { kind: 'answer', headline: caption, answer: null, explanation: '', scene, term };
    case 'summary': {
      const { title, headline = title, explains: explanation } = lesson.words;
      const takeaway = words.takeaway ?? null;
      return { kind: 'summary', takeaway, headline, explanation, scene, term, prediction: [], apply: [] };
    }
    default:
      return unreachable(spec);
  }
}

/** From the first round of decisions by hand, the class's own run differs from what bots play. */
function followsDecisions({ plan, index }: Source): boolean {
  return plan.slides.slice(0, index + 1).some(({ spec }) => spec.kind === 'scene' && spec.hidden === true);
}

function questionContent(
  { slide, still }: Source,
  question: Question | null,
  exercise?: ExerciseView,
): DeckContent | null {
  if (question === null) return null;
  const { text, kind, choices } = describeQuestion({ question, role: null });
  const { number } = question;
  const range = number === undefined ? null : { min: number.min, max: number.max, unit: number.unit ?? '' };
  return {
    kind: 'question',
    question: { text, kind, choices, range, isOpen: false, round: 1, answered: 0, students: 0 },
    given: slide.words.given ?? null,
    scene: still?.scenes.get(slide.run) ?? null,
    goal: null,
    exercise,
  };
}

function answerContent(
  question: Question,
  right: number | null,
  headline = question.text,
): Omit<AnswerContent, 'scene' | 'term'> {
  const answer = right === null || question.goal !== undefined ? null : answerText(question, right);
  return { kind: 'answer', headline, answer, explanation: question.explains ?? '' };
}

function exerciseContent(source: Source): DeckContent | null {
  const {
    plan,
    index,
    rehearsal,
    slide: { spec, words },
  } = source;
  const found = exerciseAround(plan, index);
  if (found === null) return null;
  const kind = kindOf(found.task);
  const isReveal = spec.kind === 'reveal';
  const show = isReveal ? (spec.show ?? null) : null;
  if (isReveal && kind.needsAnswers?.(show) === true) return null;
  const prepared = rehearsal.stills[found.slide]?.exercise;
  const { choices, details } = kind.form(found.task, found.words.options ?? {}, plan.lesson);
  const display = {
    kind: found.task.kind,
    task: kind.task(prepared, null, new Map()),
    results: isReveal ? kind.results(prepared, { entries: [], earlier: new Map() }, show) : null,
  } as WallDisplay;
  const exercise = { hasDetails: details.length > 0, show, display };
  const caption = words.caption ?? '';
  if (isReveal) return { kind: 'reveal', caption, exercise };
  return questionContent(source, { text: caption, choices: choices.map((text) => ({ text })) }, exercise);
}
