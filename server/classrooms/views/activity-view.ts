import { isAdministration, type NodeId } from '../../../shared/sim/operation.ts';
import type { AskedQuestion } from '../../../shared/teaching/questions/asked-question.ts';
import { cardRef } from '../../../shared/teaching/progress/cluster-progress.ts';
import type { LessonPlan } from '../../../shared/teaching/planning/plan.ts';
import {
  answerOf,
  answerText,
  gradeFor,
  isAnswerRight,
} from '../../../shared/teaching/questions/question-results.ts';
import { headlineOf, labelOf, storyName, termAt } from '../../../shared/teaching/slide-text.ts';
import type { StudentLessonView } from '../../../shared/teaching/slide.ts';
import { isOwnScene } from '../../../shared/teaching/slides/builder.ts';
import { slideKind } from '../../../shared/teaching/slides/kinds.ts';
import type { PersonId } from '../../clusters/seats/connection.ts';
import type { Roster } from '../state/roster.ts';
import type { LessonDriver } from '../teaching/lesson-driver.ts';
import type { ScriptPlayer } from '../teaching/script-player.ts';
import { exerciseActivity } from './exercise-view.ts';

/** Keys of which a phone shows its node's copy. */
const KEYS_MAX = 3;

export type Participant = {
  readonly person: PersonId;
  readonly node: NodeId;
  readonly player: ScriptPlayer;
  /** The clusters in which they have sat. */
  readonly clusters: readonly string[];
};

/** What a lesson asks of one student. It follows the furthest slide, so Back never takes a card or a vote away. */
export function activityView(
  driver: LessonDriver,
  roster: Roster,
  history: readonly AskedQuestion[],
  student: Participant,
  hasPoll: boolean,
): StudentLessonView {
  const { plan, position, act } = driver;
  const { node, player } = student;
  const slide = plan.slides[position.reached];
  const card = player.cardAt(node);
  const task = taskOf(driver);
  const exercise = exerciseActivity(driver, roster, student.person);
  const next = player.progress?.next ?? 0;
  const role = storyName(plan.lesson, node);
  const marks = history.flatMap(
    (asked) => isAnswerRight(asked, answerOf(asked, student.person), student.clusters) ?? [],
  );
  return {
    lesson: labelOf(plan.lesson),
    section: slide?.section ?? 'lobby',
    task,
    caption: task === 'watch' || task === 'wait' ? (slide?.words.caption ?? null) : null,
    role: role === node ? null : role,
    card:
      card === null
        ? null
        : { ref: cardRef(act, card.step), request: card.request, button: card.button, prompt: card.prompt },
    hasTurnAhead: [...plan.cards.values()].some((one) => {
      return (
        one.node === node &&
        one !== card &&
        one.step >= next &&
        player.progress?.ahead.includes(one.step) !== true
      );
    }),
    ...(exercise === null ? {} : { exercise }),
    hasPoll,
    keys: labelledKeysOf(plan),
    isPaused: player.isPaused,
    allowsFreePlay: slide?.isFree === true,
    result: task === 'result' ? resultOf(driver, student) : null,
    score: { right: marks.filter(Boolean).length, of: marks.length },
  };
}

function taskOf(driver: LessonDriver): StudentLessonView['task'] {
  const { plan, position } = driver;
  const { spec = { kind: 'lobby' } } = plan.slides[position.reached] ?? {};
  const isGraded = position.reached >= plan.resultSlide;
  if (plan.lesson.goal !== undefined && position.reached >= plan.questionSlide && !isGraded) return 'goal';
  if (driver.isAtQuestion) return 'vote';
  // Another run is on the wall only: the student's node takes no part in it.
  if (isOwnScene(spec)) return 'watch';
  return isGraded && slideKind(spec).keepsPhonesWaiting?.(spec) !== true ? 'result' : 'wait';
}

function resultOf(
  driver: LessonDriver,
  { person, clusters, player }: Participant,
): StudentLessonView['result'] {
  const { lesson } = driver.plan;
  const asked =
    [driver.asked('apply'), driver.asked('prediction')].find((one) => one?.is === 'graded') ?? null;
  if (asked === null) return null;
  const { question } = asked;
  const mine = answerOf(asked, person);
  const right = gradeFor(asked, clusters)?.right ?? null;
  return {
    question: question.text,
    headline: headlineOf(lesson, asked, right),
    mine: mine === null ? null : answerText(question, mine),
    isRight: question.goal === undefined ? isAnswerRight(asked, mine, clusters) : right !== null,
    explanation: question.explains ?? '',
    term: termAt(driver.plan, driver.position.reached),
    changed: asked.changed.includes(player.cluster.id),
  };
}

/** Computed once per lesson, because every phone's view has them. */
const labelledKeys = new WeakMap<LessonPlan, StudentLessonView['keys']>();

function labelledKeysOf(plan: LessonPlan): StudentLessonView['keys'] {
  const keys =
    labelledKeys.get(plan) ?? keysOf(plan).map((key) => ({ key, label: storyName(plan.lesson, key) }));
  labelledKeys.set(plan, keys);
  return keys;
}

function keysOf({ lesson, cards }: LessonPlan): string[] {
  const requested = [...cards.values()].flatMap(({ request: { kind, key, to } }) => {
    return isAdministration(kind) ? [] : [key, ...(to === undefined ? [] : [to])];
  });
  return lesson.view?.keys ?? [...new Set(requested)].slice(0, KEYS_MAX);
}
