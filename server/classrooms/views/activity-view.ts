import { openingValue } from '#shared/analysis/empty-copy.ts';
import { lookUp } from '#shared/base/table.ts';
import { keyName } from '#shared/describe/story-names.ts';
import type { SceneNode } from '#shared/scene/model.ts';
import { sceneWords } from '#shared/scene/words.ts';
import { isAdministration, type NodeId } from '#shared/sim/operation.ts';
import { cardRef } from '#shared/teaching/progress/cluster-progress.ts';
import { isGoalOpen, standInsOf } from '#shared/teaching/planning/node-slides.ts';
import type { LessonPlan } from '#shared/teaching/planning/plan.ts';
import { MAIN_RUN } from '#shared/teaching/planning/scripts.ts';
import {
  answerOf,
  answerText,
  gradeFor,
  isAnswerRight,
} from '#shared/teaching/questions/question-results.ts';
import { headlineOf, labelOf, storyName, termAt } from '#shared/teaching/slide-text.ts';
import type { OwnGoal, PhoneStep, StudentLessonView, StudentResult } from '#shared/teaching/slide.ts';
import { isOwnScene } from '#shared/teaching/slides/builder.ts';
import { slideKind } from '#shared/teaching/slides/kinds.ts';
import type { PersonId } from '../../clusters/seats/connection.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import type { LessonDriver } from '../teaching/lesson-driver.ts';
import type { ScriptPlayer } from '../teaching/script-player.ts';
import { exerciseActivity } from './exercise-view.ts';
import { goalHeadline } from './goal-view.ts';
import { message, type Message } from './publisher.ts';
import { classStep, type ClassStep } from './step-view.ts';

/** Keys of which a phone shows its node's copy. */
const KEYS_MAX = 3;
const TEAMMATES_NAMED_MAX = 6;

type Stored = Pick<StoredClassroom, 'roster' | 'questions' | 'wall'>;

export type Participant = {
  readonly person: PersonId;
  readonly node: NodeId;
  readonly player: ScriptPlayer;
  /** The clusters in which they have sat. */
  readonly clusters: readonly string[];
};

/** Builds the students' messages for one update. The figure is large and the same for all, so it is in no message's key. */
export function activityMessages(
  driver: LessonDriver,
  stored: Stored,
  hasPoll: boolean,
): (student: Participant) => Message {
  const common = classStep(driver, stored.roster, ['vote', 'goal'].includes(taskOf(driver)));
  const commonKey = JSON.stringify({ ...common?.step, figure: common?.step.figure?.kind });
  return (student) => {
    const view = activityView(driver, stored, student, hasPoll);
    if (common === undefined) return message('activity', { activity: view });
    const own = ownStep(common, driver, stored, student);
    const step = (): PhoneStep => ({ ...common.step, ...own });
    return {
      event: 'activity',
      key: commonKey + JSON.stringify([view, own]),
      payload: () => ({ activity: { ...view, step: step() } }),
    };
  };
}

function ownStep(
  { step, answers, isTeamVote, hasGoal, goalButtons }: ClassStep,
  driver: LessonDriver,
  stored: Stored,
  student: Participant,
): Pick<PhoneStep, 'nodeSince' | 'result' | 'teammates' | 'goal'> {
  return {
    nodeSince: step.nodeSince === null ? null : step.nodeSince + (student.player.timeline?.offset ?? 0),
    result: answers && resultOf(driver, student, [answers]),
    teammates: isTeamVote ? teammatesOf(stored, student) : null,
    ...(hasGoal && {
      goal: { ...ownGoal(driver, stored, student), ...(goalButtons && { buttons: goalButtons }) },
    }),
  };
}

function teammatesOf({ roster, wall }: Stored, { person, player }: Participant): PhoneStep['teammates'] {
  const others = roster.at(player.cluster.id).filter((other) => other !== person);
  const named = wall.current.namesShown ? others.slice(0, TEAMMATES_NAMED_MAX) : [];
  return { count: others.length, names: named.flatMap((other) => roster.nameOf(other) ?? []) };
}

function ownGoal(driver: LessonDriver, { roster }: Stored, { person, player }: Participant): OwnGoal {
  const { lesson } = driver.plan;
  const { id, sequencer } = player.cluster;
  const groups = Object.entries(lesson.script.groups ?? {});
  const partners = sequencer.simulation.header.nodes.flatMap((node) => {
    const [group] = groups.find(([, nodes]) => nodes.includes(node)) ?? [];
    return roster
      .at(id, node)
      .filter((other) => other !== person)
      .map((other) => ({
        name: roster.nameOf(other),
        node: storyName(lesson, node),
        group:
          group === undefined ? null : (lookUp(lesson.words.labels ?? {}, group) ?? sceneWords.group(group)),
      }));
  });
  const isReached = driver.asked('prediction')?.grades[id]?.right === 0;
  return {
    partners: partners.slice(0, TEAMMATES_NAMED_MAX),
    reached: isReached ? (goalHeadline(driver, player) ?? lesson.words.question) : null,
    ...(Object.keys(standInsOf(driver.plan)).length > 0 && { hasStandIns: true }),
  };
}

/** What a lesson asks of one student. It follows the furthest slide, so Back never takes a card or a vote away. */
function activityView(
  driver: LessonDriver,
  { roster, questions }: Stored,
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
  const marks = questions.current.asked.flatMap(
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
    keys: labelledKeysOf(plan).map((key) => withOpening(key, driver, student)),
    labels: plan.lesson.words.labels ?? {},
    isPaused: player.isPaused,
    allowsFreePlay: slide?.isFree === true,
    result: task === 'result' ? resultOf(driver, student, ['apply', 'prediction']) : null,
    score: { right: marks.filter(Boolean).length, of: marks.length },
  };
}

function taskOf(driver: LessonDriver): StudentLessonView['task'] {
  const { plan, position } = driver;
  const { spec = { kind: 'lobby' } } = plan.slides[position.reached] ?? {};
  const isGraded = position.reached >= plan.resultSlide;
  if (isGoalOpen(plan, position.reached)) return 'goal';
  if (driver.isAtQuestion) return 'vote';
  // Another run is on the wall only: the student's node takes no part in it.
  if (isOwnScene(spec)) return 'watch';
  return isGraded && slideKind(spec).keepsPhonesWaiting?.(spec) !== true ? 'result' : 'wait';
}

/** The first of these questions that is graded. */
function resultOf(
  driver: LessonDriver,
  { person, clusters, player }: Participant,
  roles: readonly ('prediction' | 'apply')[],
): StudentResult | null {
  const { lesson } = driver.plan;
  const asked = roles.map((role) => driver.asked(role)).find((one) => one?.is === 'graded') ?? null;
  if (asked === null) return null;
  const { question } = asked;
  const mine = answerOf(asked, person);
  const right = gradeFor(asked, clusters)?.right ?? null;
  return {
    question: question.text,
    headline: (question.goal && goalHeadline(driver, player)) ?? headlineOf(lesson, asked, right),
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
    labelledKeys.get(plan) ??
    keysOf(plan).map((key) => ({ key, label: keyName(plan.lesson.words.labels ?? {}, key) }));
  labelledKeys.set(plan, keys);
  return keys;
}

/** The rehearsal's pictures say whether a node keeps a copy of the key at all. */
function withOpening(
  labelled: StudentLessonView['keys'][number],
  { rehearsal }: LessonDriver,
  { node, player }: Participant,
): StudentLessonView['keys'][number] {
  const opening = openingValue(player.cluster.sequencer.simulation.plan.workload, labelled.key);
  if (opening === null) return labelled;
  const keepsCopy = ({ ids, holdings }: SceneNode): boolean =>
    ids.includes(node) && holdings.some(({ key, values }) => key === labelled.key && values.length > 0);
  const isKept = rehearsal?.stills.some(({ scenes }) =>
    scenes.get(MAIN_RUN)?.groups.some(({ nodes }) => nodes.some(keepsCopy)),
  );
  return isKept === true ? { ...labelled, opening } : labelled;
}

function keysOf({ lesson, cards }: LessonPlan): string[] {
  const requested = [...cards.values()].flatMap(({ request: { kind, key, to } }) => {
    return isAdministration(kind) ? [] : [key, ...(to === undefined ? [] : [to])];
  });
  return lesson.view?.keys ?? [...new Set(requested)].slice(0, KEYS_MAX);
}
