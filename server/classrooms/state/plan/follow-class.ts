/* Keeps a plan's rows in step with the class. It runs within every write, so the two can never disagree. */
import { isComparison, isPaintingRound, rowsOf } from '#shared/plans/rows.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { ClassroomState } from '../classroom-state.ts';
import { hasReachedEnd, isInLobby } from './act-parts.ts';
import { withPaintingSteps } from './act-steps.ts';
import { withTimes } from './plan-clock.ts';
import { findRow, recordOf, stateOf, withRecordChanged } from './records.ts';
import { untaughtRowFor, withActRow, withCourseFollowed, withQuestionCleared } from './starts.ts';
import type { StoredPlan } from './stored-plan.ts';

/** `now`: milliseconds since 1970. */
export function followClass(before: ClassroomState, state: ClassroomState, now: number): ClassroomState {
  if (state.plan === undefined) return state;
  let plan = withQuestionFollowed(state, state.plan);
  plan = withLobbyFollowed(state, plan);
  plan = withOutsideActFollowed(before, state, plan);
  plan = withComparisonFollowed(before, state, plan);
  plan = withEndNoted(state, plan);
  plan = withTimes(before, state, plan, now);
  return plan === before.plan ? state : withPaintingSteps({ ...state, plan }, plan);
}

function withQuestionFollowed(state: ClassroomState, plan: StoredPlan): StoredPlan {
  const { question } = plan.onWall;
  if (question === undefined) return plan;
  if (question.index !== state.questions.shown) return withQuestionCleared(state, plan);
  const phase = state.questions.asked[question.index]?.is;
  const hasEnded = (phase === 'revealed' || phase === 'graded') && stateOf(plan, question.row) === 'running';
  return hasEnded ? withRecordChanged(plan, question.row, { state: 'done' }) : plan;
}

/** The teacher can also begin the round or lesson of the opening lobby without its row. */
function withLobbyFollowed(state: ClassroomState, plan: StoredPlan): StoredPlan {
  const act = state.acts.at(-1);
  const { isInOpeningLobby, ...left } = plan;
  if (isInOpeningLobby !== true || act === undefined || isInLobby(state)) return plan;
  const row = untaughtRowFor(left, act);
  return row === undefined ? left : withActRow(left, row, act);
}

function withOutsideActFollowed(before: ClassroomState, state: ClassroomState, plan: StoredPlan): StoredPlan {
  const act = state.acts.at(-1);
  if (act === undefined || plan.onWall.act !== undefined || before.acts.length !== state.acts.length)
    return plan;
  const earlierPhase = before.acts.at(-1)?.round?.phase ?? act.round?.phase;
  const hasMovedOn = before.lesson?.reached !== state.lesson?.reached || earlierPhase !== act.round?.phase;
  return hasMovedOn ? withCourseFollowed(plan, act) : plan;
}

/** The comparison is a phase of the round that it replays. */
function withComparisonFollowed(before: ClassroomState, state: ClassroomState, plan: StoredPlan): StoredPlan {
  const act = state.acts.at(-1);
  if (act?.round?.phase !== 'compare' || before.acts.at(-1)?.round?.phase === 'compare') return plan;
  const round = findRow(plan, plan.onWall.act);
  if (round === undefined || !isPaintingRound(round)) return plan;
  const rows = rowsOf(plan.teachingPlan);
  const comparison = rows
    .slice(rows.findIndex(({ id }) => id === round.id))
    .find((row) => isComparison(row) && stateOf(plan, row.id) === 'to-come');
  return comparison === undefined ? plan : withActRow(withEndNoted(state, plan), comparison, act);
}

export function withEndNoted(state: ClassroomState, plan: StoredPlan): StoredPlan {
  const { act: id } = plan.onWall;
  const row = id !== undefined && stateOf(plan, id) === 'running' ? findRow(plan, id) : undefined;
  if (row === undefined) return plan;
  if (hasReachedEnd(state, row)) return withRecordChanged(plan, row.id, { state: 'done' });
  // The bots may have played a round up to its first result.
  const hasResult = isRevealed(state.acts.at(-1)?.round?.phase ?? 'lobby');
  const isNews = hasResult && recordOf(plan, row.id)?.hasActivity !== true;
  return isNews ? withRecordChanged(plan, row.id, { hasActivity: true }) : plan;
}
