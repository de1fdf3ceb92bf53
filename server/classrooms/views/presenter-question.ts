import { kindOf } from '#shared/teaching/exercises/kinds.ts';
import { MAIN_RUN } from '#shared/teaching/planning/scripts.ts';
import { optionsOf } from '#shared/teaching/questions/answers.ts';
import { applyQuestionOf, predictionOf } from '#shared/teaching/questions/lesson-questions.ts';
import { answerText, countsOf } from '#shared/teaching/questions/question-results.ts';
import type { Question } from '#shared/teaching/questions/question.ts';
import type { PresenterNotes } from '#shared/teaching/slide.ts';
import { isVotingSlide } from '#shared/teaching/slides/outline.ts';
import type { Roster } from '../state/roster.ts';
import type { LessonDriver } from '../teaching/lesson-driver.ts';
import { turnout } from '../teaching/turnout.ts';
import { withLiveBars } from './question-view.ts';

type NotedQuestion = PresenterNotes['question'];

/** The question that the class is at, or else the lesson's prediction and the question that comes next. */
export function presenterQuestions(
  driver: LessonDriver,
  roster: Roster,
): Pick<PresenterNotes, 'question' | 'nextQuestion'> {
  const exercise = exerciseQuestion(driver, roster);
  if (exercise !== null) return { question: exercise };
  const question = currentQuestion(driver, roster);
  return isAtQuestion(driver) ? { question } : { question, nextQuestion: nextQuestion(driver) };
}

/** The class stays at the prediction until its result. */
function isAtQuestion({
  plan: { slides, questionSlide },
  position: { shown },
  ballots,
}: LessonDriver): boolean {
  const resultSlide = slides.findIndex(({ spec }) => spec.kind === 'result');
  const isAtPrediction =
    shown >= questionSlide && shown <= resultSlide && slides[shown]?.spec.kind !== 'fork';
  const isAtClosing = slides[shown]?.spec.kind === 'apply' || slides[shown]?.spec.kind === 'apply-result';
  return isAtPrediction || isAtClosing || ballots.askedAt(shown) !== null;
}

/** A fork or a team's ballot has no preview. */
function nextQuestion({ plan, position, rehearsal }: LessonDriver): NotedQuestion | null {
  const index = plan.slides.findIndex(({ spec }, place) => place >= position.shown && isVotingSlide(spec));
  const { spec, words } = plan.slides[index] ?? {};
  if (spec?.kind === 'question') return unasked(predictionOf(plan.lesson), rehearsal?.answer ?? undefined);
  const closing = spec?.kind === 'apply' ? applyQuestionOf(plan.lesson) : null;
  if (closing !== null) return unasked(closing);
  if (spec?.kind !== 'exercise' || words?.caption === undefined) return null;
  const kind = kindOf(spec.task);
  const { choices } = kind.form(spec.task, words.options ?? {}, plan.lesson);
  const prepared = rehearsal?.stills[index]?.exercise;
  const right = prepared === undefined ? undefined : kind.marking?.rightChoice(prepared);
  return unasked({ text: words.caption, choices: choices.map((text) => ({ text })) }, right);
}

function unasked(question: Question, right = question.expected): NotedQuestion {
  return {
    text: question.text,
    choices: optionsOf(question).map(({ text }) => text),
    counts: [],
    expected: right === undefined || question.goal !== undefined ? null : answerText(question, right),
  };
}

function exerciseQuestion(driver: LessonDriver, roster: Roster): NotedQuestion | null {
  const exercise = driver.exerciseAt(driver.position.shown);
  if (exercise === null) return null;
  const { asked, task, slide } = exercise;
  const prepared = driver.rehearsal?.stills[slide]?.exercise;
  const right = prepared === undefined ? undefined : kindOf(task).marking?.rightChoice(prepared);
  return {
    ...unasked(asked.question, right),
    counts: countsOf(asked.question, turnout(asked, roster).votes),
  };
}

function currentQuestion(driver: LessonDriver, roster: Roster): NotedQuestion {
  const { plan, position, rehearsal } = driver;
  const closing = plan.slides[position.shown]?.section === 'apply' ? applyQuestionOf(plan.lesson) : null;
  const ballot = driver.ballots.askedAt(position.shown);
  const asked = ballot ?? driver.asked(closing === null ? 'prediction' : 'apply');
  const charted = asked === null || asked.is === 'graded' ? asked : withLiveBars(asked, roster);
  const planned = ballot?.question ?? closing ?? predictionOf(plan.lesson);
  const question = planned.number === undefined ? planned : (charted?.question ?? planned);
  const isPrediction = (ballot ?? closing) === null;
  const rehearsedAnswer = isPrediction ? rehearsal?.answer : null;
  const counts = asked === null ? [] : countsOf(question, turnout(asked, roster).votes);
  const outcomeSlide = isPrediction ? outcomeSlideOf(driver) : null;
  return {
    ...unasked(question, rehearsedAnswer ?? undefined),
    counts,
    ...(outcomeSlide !== null && { outcomeSlide }),
  };
}

/** Null also where the class has a say in the run, which may then end otherwise than its rehearsal. */
function outcomeSlideOf({ plan, rehearsal }: LessonDriver): number | null {
  const outcomeAt = rehearsal?.outcomeAt ?? null;
  const beforeGrading = plan.slides.slice(0, plan.gradingSlide);
  const isScripted =
    !plan.isByHand && beforeGrading.every(({ spec, isFree }) => spec.kind !== 'fork' && !isFree);
  if (outcomeAt === null || !isScripted) return null;
  const index = beforeGrading.findIndex(
    ({ spec, run, until }, place) =>
      place > plan.questionSlide && spec.kind === 'scene' && run === MAIN_RUN && until > outcomeAt,
  );
  return index === -1 ? null : index;
}
