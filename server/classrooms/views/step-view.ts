import type { View } from '#shared/scene/view.ts';
import { explanationOf, type SlideExplanation } from '#shared/teaching/explanation.ts';
import { goalButtonsOf } from '#shared/teaching/planning/goal-buttons.ts';
import { isGoalOpen, runsNodes } from '#shared/teaching/planning/node-slides.ts';
import type { PlannedSlide } from '#shared/teaching/planning/plan.ts';
import { MAIN_RUN } from '#shared/teaching/planning/scripts.ts';
import {
  compareContent,
  stillContent,
  type RehearsedSlide,
} from '#shared/teaching/rehearsal/rehearsed-content.ts';
import { headlineOf, isUnexpectedResult, termAt } from '#shared/teaching/slide-text.ts';
import type { GoalButtons, PhoneFigure, PhoneStep, PhoneView } from '#shared/teaching/slide.ts';
import { isOwnScene } from '#shared/teaching/slides/builder.ts';
import { slideKind } from '#shared/teaching/slides/kinds.ts';
import { isVotingSlide } from '#shared/teaching/slides/outline.ts';
import { confirmedAnswerWords } from '#shared/teaching/unconfirmed-slides.ts';
import type { Roster } from '../state/roster.ts';
import type { LessonDriver } from '../teaching/lesson-driver.ts';
import { exerciseView } from './exercise-view.ts';
import { resultPicture } from './goal-view.ts';

export type ClassStep = {
  /** The part that is the same on every phone. `nodeSince` is in script time. */
  readonly step: Omit<PhoneStep, 'result' | 'teammates' | 'goal' | 'explanation'>;
  readonly explanation: SlideExplanation | null;
  /** The explanation would give the scene away, so each cluster gets it only after playing that. */
  readonly isExplanationDelayed: boolean;
  /** The question that the slide answers. */
  readonly answers: 'prediction' | 'apply' | null;
  readonly isTeamVote: boolean;
  readonly hasGoal: boolean;
  readonly goalButtons: GoalButtons | null;
};

/** `isAsking`: the furthest slide waits for the students, so phones stay there when the teacher goes back. */
export function classStep(driver: LessonDriver, roster: Roster, isAsking: boolean): ClassStep | undefined {
  const { plan, position } = driver;
  const index = isAsking ? position.reached : position.shown;
  const slide = plan.slides[index];
  if (slide === undefined) return undefined;
  const { spec, words } = slide;
  const isReview = index < position.reached;
  const hasNode = !isReview && runsNodes(plan, index);
  const showsExercise = !isReview && [spec, plan.slides[index - 1]?.spec].some(isExercise);
  const hasFigure = !hasNode && !(showsExercise && spec.kind === 'reveal');
  const figure = hasFigure ? figureOf(driver, roster, slide, index) : null;
  const holds = !hasNode && driver.rehearsal?.stills[index]?.holds === true;
  const start = plan.slides[index - 1]?.until ?? 0;
  const nodeSince = hasNode ? Math.max(slide.picture.since, start) : null;
  const leadInMs = nodeSince !== null && spec.kind === 'scene' ? nodeSince - start : 0;
  const { view } = slide.picture;
  const answers = spec.kind === 'result' ? 'prediction' : spec.kind === 'apply-result' ? 'apply' : null;
  const explanation = phoneExplanation(driver, slide, answers);
  const step: ClassStep['step'] = {
    slide: index,
    isReview,
    heading: headingOf(driver, slide),
    ...(spec.kind === 'plain' && words.body !== undefined && { body: words.body }),
    given: words.given ?? null,
    outcome: holds && !(plan.isByHand && isOwnScene(spec)) ? (words.outcome ?? null) : null,
    term: spec.kind === 'term' || spec.kind === 'summary' ? termAt(plan, index) : null,
    figure,
    nodeSince,
    ...(leadInMs > 0 && { leadInMs }),
    ...(nodeSince !== null && view !== null && { view: phoneView(view, nodeSince) }),
    showsExercise,
    isResultDelayed: figure !== null && slideKind(spec).keepsPhonesWaiting?.(spec) === true,
  };
  return {
    step,
    explanation,
    isExplanationDelayed: explanation !== null && hasNode && !isVotingSlide(spec),
    answers,
    isTeamVote:
      !isReview && (spec.kind === 'ballot' || (spec.kind === 'exercise' && spec.task.kind === 'team-trial')),
    hasGoal: isGoalOpen(plan, index) && !isReview,
    goalButtons: goalButtonsOf(plan),
  };
}

function phoneView({ kind, keys, timestamps, messages = {} }: View, nodeSince: number): PhoneView {
  const { show, hide, from = 0 } = messages;
  return {
    kind,
    ...(keys && { keys }),
    ...(timestamps && { timestamps }),
    ...(show && { show }),
    ...(hide && { hide }),
    ...(from > nodeSince && { skippedMs: from - nodeSince }),
  };
}

function phoneExplanation(
  driver: LessonDriver,
  slide: PlannedSlide,
  answers: ClassStep['answers'],
): SlideExplanation | null {
  const explanation = explanationOf(driver.plan.lesson, slide);
  if (explanation === null || answers === null) return explanation;
  const asked = driver.asked(answers);
  if (asked?.is !== 'graded' || isUnexpectedResult(asked)) return null;
  if (slide.words.explanation !== undefined) return explanation;
  // A result's default explanation is the one that the student's mark already shows.
  return explanation.questions.length === 0 ? null : { ...explanation, paragraphs: [] };
}

function isExercise(spec: PlannedSlide['spec'] | undefined): boolean {
  return spec?.kind === 'exercise';
}

function headingOf(driver: LessonDriver, { spec, words }: PlannedSlide): string | null {
  const { lesson } = driver.plan;
  if (spec.kind === 'question') return lesson.words.question;
  if (spec.kind === 'apply') return lesson.words.apply?.question ?? null;
  const asked = driver.asked('prediction');
  const reason = spec.kind === 'result' && !isUnexpectedResult(asked) ? words.reason : undefined;
  if (spec.kind !== 'summary') return reason ?? words.caption ?? null;
  return (
    words.takeaway ?? (asked && `${asked.question.text} ${headlineOf(confirmedAnswerWords(lesson), asked)}`)
  );
}

function figureOf(
  driver: LessonDriver,
  roster: Roster,
  slide: PlannedSlide,
  index: number,
): PhoneFigure | null {
  const { plan, rehearsal } = driver;
  const { spec } = slide;
  const rehearsed = { plan, slide, still: rehearsal?.stills[index] };
  if (rehearsed.still === undefined) return null;
  switch (spec.kind) {
    case 'lobby':
      return null;
    case 'reveal': {
      const display = exerciseView(driver, roster)?.display ?? null;
      return display && { kind: 'reveal', display };
    }
    case 'compare': {
      const { checks, runs } = compareContent(rehearsed, spec, rehearsal?.requests);
      return { kind: 'table', checks, runs: runs.map((run) => ({ ...run, scene: null })) };
    }
    case 'scene':
    case 'recap':
    case 'plain':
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
      return sceneFigure(driver, rehearsed);
  }
}

function sceneFigure(driver: LessonDriver, rehearsed: RehearsedSlide): PhoneFigure | null {
  const { plan, slide } = rehearsed;
  const { spec } = slide;
  // The rehearsal lacks the students' moves, so the wall does not show these pictures either.
  if (plan.isByHand && (isOwnScene(spec) || (spec.kind === 'result' && !slide.isExcerpt))) return null;
  const { scene, run } = resultPicture(driver, slide) ?? stillContent(rehearsed);
  if (scene === null) return null;
  if (!isVotingSlide(spec)) return { kind: 'scene', scene, run };
  const hasOwnNode = slide.run === MAIN_RUN && !slide.isFree && !plan.isByHand;
  return { kind: 'scene', scene, run: null, ...(hasOwnNode && { hasOwnNode }) };
}
