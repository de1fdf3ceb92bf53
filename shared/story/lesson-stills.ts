import { exerciseAround } from '#shared/teaching/exercises/exercise.ts';
import type { Solution } from '#shared/teaching/exercises/prediction.ts';
import type { TriedOption } from '#shared/teaching/exercises/trial.ts';
import { tellingWorld } from '#shared/teaching/exercises/worlds.ts';
import { writtenExplanation, type SlideExplanation } from '#shared/teaching/explanation.ts';
import type { Lesson } from '#shared/teaching/lesson.ts';
import { pathOf } from '#shared/teaching/planning/forks.ts';
import type { LessonPlan, PlannedSlide } from '#shared/teaching/planning/lesson-plan.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { MAIN_RUN } from '#shared/teaching/planning/scripts.ts';
import type { LessonPosition } from '#shared/teaching/progress/lesson-progress.ts';
import type { Questions } from '#shared/teaching/questions/asked-question.ts';
import type { RehearsalSummary } from '#shared/teaching/rehearsal/rehearsal-summary.ts';
import { compareContent, showsSolution, stillContent } from '#shared/teaching/rehearsal/rehearsed-content.ts';
import { isOwnScene } from '#shared/teaching/slides/builder.ts';
import { inLessonLanguage } from '#shared/teaching/translation/lesson-scope.ts';
import { t } from './messages.ts';
import type { ChapterStills, LessonStill } from './model.ts';

/** `question`: the number of the question that the slide asked. */
type SeenSlide = { readonly index: number; readonly question: number | null };

/** The slides that a class has reached. */
export type SeenSlides = { readonly lesson: Lesson; readonly slides: readonly SeenSlide[] };

export function seenSlides(
  { lesson, reached }: Pick<LessonPosition, 'lesson' | 'reached'>,
  questions: Questions,
  act: number,
): SeenSlides {
  const plan = planOf(lesson);
  const slides = pathOf({ plan, questions, act })
    .filter((index) => index <= reached)
    .map((index) => ({ index, question: questionNumberAt(plan, index, questions, act) }));
  return { lesson, slides };
}

/** The number of the question that a slide asked last in this act; null if it asked none. */
function questionNumberAt(plan: LessonPlan, index: number, { asked }: Questions, act: number): number | null {
  const slideKind = plan.slides[index]?.spec.kind;
  const position = asked.findLastIndex(({ role, exercise, fork }) => {
    if (role?.act !== act) return false;
    const namesSlide = (exercise ?? fork)?.slide === index;
    const isPrediction = role.kind === 'prediction' && slideKind === 'question';
    const isClosingQuestion = role.kind === 'apply' && slideKind === 'apply';
    return namesSlide || isPrediction || isClosingQuestion;
  });
  return position === -1 ? null : position + 1;
}

/** What there is to show after class of the slides that a class has seen. */
export function stillsOf({ lesson, slides }: SeenSlides, rehearsal: RehearsalSummary): ChapterStills {
  const plan = planOf(lesson);
  return inLessonLanguage(lesson, () => {
    const seen = slides.flatMap(({ index, question }) => {
      const slide = plan.slides[index];
      if (slide === undefined || isOwnScene(slide.spec)) return [];
      return [{ slide, still: plainStill(plan, slide, { index, question }, rehearsal) }];
    });
    const result = seen.find(({ slide }) => slide.spec.kind === 'result');
    const summary = seen.find(({ slide }) => slide.spec.kind === 'summary');
    return {
      stills: seen.flatMap(({ slide, still }) => listedStill(plan, slide, still, rehearsal) ?? []),
      ...(result && { resultStill: resultStillOf(result.slide, result.still) }),
      ...(summary && { summaryStill: summary.still }),
    };
  });
}

function resultStillOf({ words, isExcerpt }: PlannedSlide, still: LessonStill): LessonStill {
  const reasoned = { ...still, ...(words.reason !== undefined && { reason: words.reason }) };
  // A result without a picture of its own shows the class's run, which the chapter's moments have already.
  return isExcerpt ? reasoned : { ...reasoned, run: null, scene: null };
}

/** For a result that the lesson did not expect. */
export function withoutReasons({
  reason: _reason,
  explanation: _explanation,
  ...still
}: LessonStill): LessonStill {
  return still;
}

/** The explanations of the first `count` scenes of the class's own run, which are its chapter's moments. */
export function momentExplanations(lesson: Lesson, count: number): (SlideExplanation | null)[] {
  return planOf(lesson)
    .slides.filter(isMoment)
    .slice(0, count)
    .map(({ words }) => writtenExplanation(words));
}

function isMoment({ spec, isFree }: PlannedSlide): boolean {
  return isOwnScene(spec) && !isFree;
}

function plainStill(
  plan: LessonPlan,
  slide: PlannedSlide,
  { index, question }: SeenSlide,
  rehearsal: RehearsalSummary,
): LessonStill {
  const { run, caption, outcome, scene } = stillContent({ plan, slide, still: rehearsal.stills[index] });
  const explanation = writtenExplanation(slide.words);
  return {
    slide: index,
    after: momentsBefore(plan, index),
    question,
    run,
    caption,
    lines: [],
    outcome,
    scene,
    ...(explanation && { explanation }),
  };
}

/** A slide's entry in `stills`. Null unless it has a question, a table, a captioned picture, an explanation or text alone. */
function listedStill(
  plan: LessonPlan,
  slide: PlannedSlide,
  still: LessonStill,
  rehearsal: RehearsalSummary,
): LessonStill | null {
  const { spec, words } = slide;
  const { question, run } = still;

  if (question !== null) {
    // A name that the lesson gives to a run can give the answer away.
    const isNeutral =
      slide.run === MAIN_RUN &&
      plan.lesson.words.runs?.[MAIN_RUN] === undefined &&
      !showsSolution(plan, slide);
    return { ...still, run: isNeutral ? run : null, lines: words.given === undefined ? [] : [words.given] };
  }

  switch (spec.kind) {
    case 'lobby':
      return null;
    case 'plain':
      return { ...still, lines: words.body === undefined ? [] : [words.body] };
    case 'compare': {
      const rehearsed = { plan, slide, still: rehearsal.stills[still.slide] };
      const comparison = compareContent(rehearsed, spec, rehearsal.requests);
      if (comparison.checks.length === 0) return null;
      return { ...still, run: null, scene: null, lines: comparisonRows(comparison) };
    }
    case 'reveal':
      return revealStill(plan, slide, still, rehearsal);
    case 'scene':
    case 'recap':
    case 'question':
    case 'result':
    case 'term':
    case 'fork':
    case 'exercise':
    case 'ballot':
    case 'debrief':
    case 'seats':
    case 'moment':
    case 'plot':
    case 'apply':
    case 'apply-result':
    case 'summary':
      return pictureStill(plan, slide, still, rehearsal);
  }
}

/** An exercise's first reveal keeps its solution, if the rehearsal has that. */
function revealStill(
  plan: LessonPlan,
  slide: PlannedSlide,
  still: LessonStill,
  rehearsal: RehearsalSummary,
): LessonStill | null {
  const previous = plan.slides[still.slide - 1]?.spec;
  if (previous?.kind !== 'exercise') return pictureStill(plan, slide, still, rehearsal);
  const prepared = rehearsal.stills[still.slide - 1]?.exercise;
  switch (previous.task.kind) {
    case 'prediction':
      return { ...still, run: null, scene: (prepared as Solution | undefined)?.scene ?? null };
    case 'trial':
    case 'team-trial': {
      // A team's trial may keep options back for a later round.
      if (previous.task.kind === 'team-trial' && !('show' in slide.spec)) return null;
      const options = (prepared ?? []) as readonly TriedOption[];
      return { ...still, run: null, lines: options.map(({ text, cases }) => rowText(text, cases)) };
    }
    case 'quorum-design':
    case 'quorum-attack':
    case 'moments':
    case 'worlds':
      return pictureStill(plan, slide, still, rehearsal);
  }
}

function pictureStill(
  plan: LessonPlan,
  slide: PlannedSlide,
  still: LessonStill,
  rehearsal: RehearsalSummary,
): LessonStill | null {
  const { spec } = slide;
  const borrowsPicture = spec.kind === 'summary' && plan.lesson.summary === undefined;
  const hasCaptionedPicture = still.scene !== null && still.caption !== '' && !borrowsPicture;
  if (!hasCaptionedPicture) return explainedStill(plan, slide, still, rehearsal);
  // A result's explanation holds only for the expected answer, so `resultStill` alone has it.
  return spec.kind === 'result' ? withoutReasons(still) : still;
}

/** A slide that only the class's screens could draw. Later slides build on what it explains, so its words are kept. */
function explainedStill(
  plan: LessonPlan,
  { spec }: PlannedSlide,
  still: LessonStill,
  rehearsal: RehearsalSummary,
): LessonStill | null {
  const hasOwnStep = spec.kind === 'result' || spec.kind === 'summary';
  if (hasOwnStep || still.caption === '' || still.explanation === undefined) return null;
  const words = { ...still, run: null, scene: null };
  const exercise = spec.kind === 'reveal' ? exerciseAround(plan, still.slide) : null;
  if (spec.kind !== 'reveal' || exercise?.task.kind !== 'worlds') return words;
  const world = tellingWorld(exercise.task, rehearsal.stills[exercise.slide]?.exercise, spec.show);
  return world === null ? words : { ...words, run: t('world', { number: world.number }), scene: world.scene };
}

/** How many of the class's own scenes precede a slide; null if it follows the result. */
function momentsBefore({ slides, resultSlide }: LessonPlan, index: number): number | null {
  if (index > resultSlide) return null;
  return slides.slice(0, index).filter(isMoment).length;
}

function comparisonRows({ checks, runs }: ReturnType<typeof compareContent>): string[] {
  return runs.map(({ label, cells }) => {
    const labelledCells = cells.map(({ text }, column) => ({ label: checks[column] ?? '', text }));
    return rowText(label, labelledCells);
  });
}

function rowText(row: string, cells: readonly { readonly label: string; readonly text: string }[]): string {
  const [first = '', ...others] = cells.map(({ label, text }) =>
    /\p{Sentence_Terminal}$/u.test(label) ? `${label} ${text}` : t('cell', { label, text }),
  );
  return t('row', { row, cells: others.reduce((earlier, next) => t('cells', { earlier, next }), first) });
}
