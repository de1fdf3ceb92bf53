/* How an act, a question or slides start a row. Each function is called within the write that puts them on the wall. */
import { PAINTING_STEPS } from '#shared/boards/canvas/painting-steps.ts';
import { REGIONS_ROUND } from '#shared/lessons/courses.ts';
import { weekOf } from '#shared/plans/built-in-plans.ts';
import { isTaught } from '#shared/plans/class-rows.ts';
import { meetingOfPart } from '#shared/plans/core-course.ts';
import {
  beginsAct,
  isAsked,
  isPaintingRound,
  liveClassAround,
  openingOf,
  partOf,
  rowsByItem,
  rowsOf,
  stepOf,
} from '#shared/plans/rows.ts';
import type { PlanItem } from '#shared/plans/teaching-plan.ts';
import { allAnswers } from '#shared/teaching/questions/question-results.ts';
import type { Act, ClassroomState } from '../classroom-state.ts';
import { isInLobby, partPlayedIn, playsRow, stepPlayedIn } from './act-parts.ts';
import { withRowsInterrupted, withRowsResumed, withSlidesResumed } from './interruption.ts';
import {
  findRow,
  freshPlan,
  recordOf,
  rowsToCome,
  stateOf,
  withLayerCleared,
  withRecordChanged,
  withRowRunning,
  withState,
} from './records.ts';
import { withSlidesPassed } from './slide-pages.ts';
import type { RowRecord, StoredPlan } from './stored-plan.ts';

/**
 * Call it once a new act is in the state. `item`: the row or item that the act starts. Without it, the act goes on with
 * the row on the wall, or starts the first untaught row that has its part, or is outside the plan.
 */
export function withActBegun(state: ClassroomState, item: string | undefined): ClassroomState {
  const [act, previous] = [state.acts.at(-1), state.acts.at(-2)];
  if (act === undefined) return state;
  if (state.plan !== undefined && act.fiveNodes !== undefined) {
    const { isInOpeningLobby: _, ...plan } = withRowsInterrupted(
      state.plan,
      act.fiveNodes.origin !== undefined,
    );
    return withPlanOnAct({ ...state, plan: withLayerCleared(plan, 'act', wasActUsed(plan)) });
  }
  if (state.plan !== undefined && act.returnsTo !== undefined && previous?.fiveNodes !== undefined)
    return withPlanOnAct({ ...state, plan: withRowsResumed(state.plan) });
  if (act.afterError !== undefined)
    return withPlanOnAct({ ...state, ...(state.plan && { plan: withStoppedRowDone(state.plan) }) });
  const named = state.plan && namedRow(state.plan, act, item);
  if (state.plan !== undefined && goesOn(state.plan, named, act, previous))
    return withPlanOnAct({
      ...state,
      plan: withChosenSteps(withLayerCleared(state.plan, 'slides', true), act),
    });
  const mayTakeUp = named === undefined && (state.plan === undefined || isUntouched(state.plan));
  const before = (mayTakeUp ? impliedPlan(act) : null) ?? state.plan;
  if (before === undefined) return state;
  const cleared = withActCleared(before);
  // Later in a plan, a lobby is one that the teacher has opened for its own sake.
  const isAtStart =
    before.records.length === 0 || (before.isInOpeningLobby === true && rowsToCome(before).length > 0);
  if (named === undefined && isAtStart && isOpeningLobby(state, cleared))
    return withPlanOnAct({ ...state, plan: { ...cleared, isInOpeningLobby: true } });
  const row = named ?? untaughtRowFor(cleared, act);
  if (row === undefined) return withPlanOnAct({ ...state, plan: cleared });
  const ready = named === undefined ? withLiveClassBroughtBack(cleared, row) : cleared;
  return withPlanOnAct({ ...state, plan: withChosenSteps(withActRow(ready, row, act), act) });
}

/** A class that begins the live class from a first round that it had left out no longer leaves out the other steps. */
function withLiveClassBroughtBack(plan: StoredPlan, row: PlanItem): StoredPlan {
  if (stepOf(row) !== PAINTING_STEPS[0] || stateOf(plan, row.id) !== 'left-out') return plan;
  return liveClassAround(rowsOf(plan.teachingPlan), row)
    .filter(({ id }) => stateOf(plan, id) === 'left-out')
    .reduce((changed, { id }) => withState(changed, id, 'to-come'), plan);
}

/** Call it once the question is on the screens. An item that is no question or case of the plan starts nothing. */
export function withQuestionAsked(state: ClassroomState, item: string | undefined): ClassroomState {
  const row = state.plan && findRow(state.plan, item);
  const index = state.questions.shown;
  if (state.plan === undefined || row === undefined || !isAsked(row) || index === null) return state;
  // A question that is asked early only interrupts the slides.
  const isNext = rowsToCome(state.plan)[0]?.id === row.id;
  const beneath = isNext ? withSlidesPassed(state.plan) : state.plan;
  const { plan, id } = withRowRunning(withQuestionCleared(state, beneath), row);
  const question = id !== undefined && { question: { row: id, index } };
  return { ...state, plan: { ...plan, onWall: { ...plan.onWall, ...question } } };
}

export function withSlidesShown(stored: StoredPlan, row: PlanItem): StoredPlan {
  const before = withSlidesResumed(stored);
  if (before.onWall.slides === row.id) return before;
  const { plan, id } = withRowRunning(withLayerCleared(before, 'slides', true), row);
  return id === undefined ? plan : { ...plan, onWall: { ...plan.onWall, slides: id } };
}

/** Makes `row` the one that the current act plays. */
export function withActRow(before: StoredPlan, row: PlanItem, act: Act): StoredPlan {
  if (before.onWall.act === row.id) return withLayerCleared(before, 'slides', true);
  const { plan, id } = withRowRunning(withActCleared(before), row);
  if (id === undefined) return plan;
  const started = { ...plan, onWall: { ...plan.onWall, act: id } };
  const isReplaced = partOf(row) === REGIONS_ROUND.id && act.lesson !== null;
  return isReplaced ? withRecordChanged(started, id, { isReplaced }) : started;
}

export function withQuestionCleared({ questions }: ClassroomState, plan: StoredPlan): StoredPlan {
  const asked = questions.asked[plan.onWall.question?.index ?? -1];
  return withLayerCleared(plan, 'question', asked !== undefined && allAnswers(asked).length > 0);
}

export function untaughtRowFor(plan: StoredPlan, act: Act): PlanItem | undefined {
  const rows = rowsOf(plan.teachingPlan).filter((row) => playsRow(act, row));
  const firstThatIs = (state: string): PlanItem | undefined =>
    rows.find(({ id }) => stateOf(plan, id) === state);
  return firstThatIs('to-come') ?? firstThatIs('left-out');
}

/** Whether the current act is a lobby in which the class joins, while rows that come before any round or lesson are due. */
export function isOpeningLobby(state: ClassroomState, plan: StoredPlan): boolean {
  const act = state.acts.at(-1);
  const hasPlayed = rowsOf(plan.teachingPlan).some(
    (row) => beginsAct(row) && isTaught(recordOf(plan, row.id)),
  );
  if (act === undefined || hasPlayed || !isInLobby(state)) return false;
  const toCome = rowsToCome(plan);
  const opening = openingOf(toCome);
  return opening !== null && playsRow(act, opening) ? opening !== toCome[0] : stepPlayedIn(act) !== null;
}

/** Notes the plan on the current act, so that the class's page can name its meeting after the plan has been replaced. */
export function withPlanOnAct(state: ClassroomState): ClassroomState {
  const current = state.acts.at(-1);
  if (state.plan === undefined || state.plan.isImplied === true || current === undefined) return state;
  const { id, title } = state.plan.teachingPlan;
  return { ...state, acts: state.acts.with(-1, { ...current, plan: { id, title } }) };
}

function withActCleared({ isInOpeningLobby: _, ...stored }: StoredPlan): StoredPlan {
  const plan = withRowsResumed(stored);
  return withLayerCleared(withLayerCleared(plan, 'slides', true), 'act', wasActUsed(plan));
}

/** The class goes on to the next row. Slides that cover the stopped one stay, but there is no return to interrupted rows. */
function withStoppedRowDone(plan: StoredPlan): StoredPlan {
  return plan.interrupted === undefined ? withLayerCleared(plan, 'act', true) : withActCleared(plan);
}

function wasActUsed(plan: StoredPlan): boolean {
  return recordOf(plan, plan.onWall.act)?.hasActivity === true;
}

/** An item of the live class names each of its rounds. */
function namedRow({ teachingPlan }: StoredPlan, act: Act, item: string | undefined): PlanItem | undefined {
  const rows = rowsByItem(teachingPlan)
    .filter(({ row, itemId }) => beginsAct(row) && (row.id === item || itemId === item))
    .map(({ row }) => row);
  return rows.find((row) => playsRow(act, row)) ?? rows[0];
}

/** Whether an act belongs to the row on the wall. A what-if, other groups, more nodes and a restart are all acts of their own. */
function goesOn(plan: StoredPlan, named: PlanItem | undefined, act: Act, previous: Act | undefined): boolean {
  const row = findRow(plan, plan.onWall.act);
  if (row === undefined) return false;
  if (named !== undefined) return named.id === row.id && stateOf(plan, row.id) === 'running';
  if (act.whatIf !== undefined || act.returnsTo !== undefined) return true;
  if (row.kind === 'own-lesson') return act.lesson !== null && act.lesson.id === previous?.lesson?.id;
  return playsRow(act, row) && (act.lesson === null) === (previous?.lesson === null);
}

/** A request may say which steps of the live class to play. Only those are numbered, and only those are still to come. */
function withChosenSteps(plan: StoredPlan, { paintingSteps }: Act): StoredPlan {
  const running = findRow(plan, plan.onWall.act);
  if (paintingSteps === undefined || running === undefined) return plan;
  const rows = liveClassAround(rowsOf(plan.teachingPlan), running);
  const runningIndex = rows.findIndex(({ id }) => id === running.id);
  return rows.reduce((changed, row, index) => {
    if (isTaught(recordOf(plan, row.id))) return changed;
    const isChosen = paintingSteps.some((step) => step === stepOf(row));
    if (!isChosen) return withState(changed, row.id, 'left-out');
    return index > runningIndex ? withState(changed, row.id, 'to-come') : changed;
  }, plan);
}

/**
 * Call it when a class moves on in an act outside its plan. If the teacher has chosen no plan, a part of a later core
 * meeting takes the class to that meeting. A part that was only opened does not, and neither does repeating one.
 */
export function withCourseFollowed(plan: StoredPlan, act: Act): StoredPlan {
  const implied = plan.isImplied === true ? impliedPlan(act) : null;
  if (implied === null || implied.teachingPlan.id === plan.teachingPlan.id) return plan;
  const isLater = (weekOf(implied.teachingPlan) ?? 0) > (weekOf(plan.teachingPlan) ?? 0);
  // A lesson that was taught by itself does not keep the class from starting with an earlier meeting.
  const wasByItself =
    plan.hasPredecessor !== true && stateOf(plan, plan.teachingPlan.items[0]?.id ?? '') === 'left-out';
  const row = untaughtRowFor(implied, act);
  return row !== undefined && (isLater || wasByItself)
    ? withActRow({ ...implied, hasPredecessor: true }, row, act)
    : plan;
}

/** Whether a class has only opened parts, so that the next one decides its meeting. */
function isUntouched({ isImplied, hasPredecessor, records }: StoredPlan): boolean {
  const isUsed = records.some(({ state, hasActivity }) => state === 'done' || hasActivity === true);
  return isImplied === true && hasPredecessor !== true && !isUsed;
}

/** The core meeting that has an act's part, from that part on. */
function impliedPlan(act: Act): StoredPlan | null {
  const meeting = meetingOfPart(partPlayedIn(act));
  if (meeting === null) return null;
  const rows = rowsOf(meeting);
  const records = rows
    .slice(
      0,
      rows.findIndex((row) => playsRow(act, row)),
    )
    .map((row): RowRecord => {
      const keepsNumber =
        isPaintingRound(row) && (act.paintingSteps?.some((step) => step === stepOf(row)) ?? true);
      return { id: row.id, state: 'left-out', ...(keepsNumber && { keepsNumber }) };
    });
  return { ...freshPlan(meeting), isImplied: true, records };
}
