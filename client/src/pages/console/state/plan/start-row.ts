import { OPENING_ROUNDS } from '#shared/lessons/courses.ts';
import {
  beginsAct,
  firstSetupOf,
  isComparison,
  needsCluster,
  openingOf,
  rowsForClassOf,
  rowsOf,
  type ActRow,
} from '#shared/plans/rows.ts';
import type { PlanItem, TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { isRevealed } from '#shared/round/phases.ts';
import { draftToTeach } from '#client/src/features/browser-data/stored-drafts.ts';
import type { ConsoleClassroom } from '../console-classroom.svelte.ts';
import { PLAN_CONTROL } from './plan-control.ts';

const [LIVE_CLASS] = OPENING_ROUNDS;

/** What a row needs that the class does not have now. Null if it can start. */
export function needOf(
  { phase, roundMode, slide, summary }: ConsoleClassroom,
  row: PlanItem,
): 'round' | 'cluster' | null {
  const isStopped = summary?.interlude?.kind === 'stopped';
  const isInRound = slide === null && !isStopped && phase !== null && phase !== 'lobby';
  if (isComparison(row)) return isInRound && roundMode === 'canvas' && isRevealed(phase) ? null : 'round';
  return needsCluster(row) && !(isInRound && !isRevealed(phase)) ? 'cluster' : null;
}

/**
 * Starts a row of the class's plan with one request, unless the teacher keeps an unfinished lesson. `opensLobby`: a
 * round waits for the students first. Resolves to whether it started.
 */
export async function startRow(
  classroom: ConsoleClassroom,
  row: PlanItem,
  opensLobby = false,
): Promise<boolean> {
  const { cues, plan, lessonControls } = classroom;
  if (cues.isPending('act') || cues.isPending('ask') || plan.isPending(PLAN_CONTROL)) return false;
  if (beginsAct(row) && !(await lessonControls.confirmDiscard('another'))) return false;
  const hasStarted = await send(classroom, row, opensLobby);
  if (hasStarted) classroom.setOverlay('overview', false);
  return hasStarted;
}

/** Starts a row, and then leaves out those above it that are to come. Nothing is left out if it does not start. */
export async function skipTo(classroom: ConsoleClassroom, row: PlanItem): Promise<boolean> {
  return (await startRow(classroom, row)) && classroom.cues.planRow('leave-out-earlier', row.id);
}

/** Replaces the class's plan, and opens its first lobby. Resolves to whether the plan was stored. */
export async function startPlan(classroom: ConsoleClassroom, teachingPlan: TeachingPlan): Promise<boolean> {
  const { cues, plan, lessonControls, summary } = classroom;
  if (cues.isPending('act') || !(await lessonControls.confirmDiscard('another'))) return false;
  if (!(await plan.confirmReplace(teachingPlan)) || !(await plan.replace(teachingPlan))) return false;
  const rows = rowsForClassOf(rowsOf(teachingPlan), summary?.students ?? 0);
  const opening = openingOf(rows);
  if (opening === null) await cues.openClass(LIVE_CLASS.setup);
  // Earlier rows cover the lobby, so its own row has not started yet.
  else
    await beginAct(classroom, opening, {
      opensLobby: true,
      item: opening === rows[0] ? opening.id : undefined,
    });
  classroom.setOverlay('overview', false);
  return true;
}

function send(classroom: ConsoleClassroom, row: PlanItem, opensLobby: boolean): Promise<boolean> {
  const { cues, plan, summary } = classroom;
  if (row.kind === 'question') return cues.interrupt(row.question, row.key, row.id);
  if (row.kind === 'case')
    return cues.askQuiz({ kind: 'ask-case', skill: row.skill, level: row.level, item: row.id });
  if (row.kind === 'pause' || isComparison(row)) return cues.planItem(row.id);
  // The cluster of the opening lobby was sized before anybody had joined, so even its own row begins a new act.
  const hasYetToJoin = plan.standing.isInOpeningLobby && summary?.students === 0;
  return beginAct(classroom, row, { opensLobby: opensLobby || hasYetToJoin, item: row.id });
}

async function beginAct(
  classroom: ConsoleClassroom,
  row: ActRow,
  { opensLobby, item }: { readonly opensLobby: boolean; readonly item: string | undefined },
): Promise<boolean> {
  const { cues, plan } = classroom;
  if (row.kind === 'round') return cues.planRound({ setup: firstSetupOf(row), lobby: opensLobby, item });
  const source = row.kind === 'lesson' ? { lesson: row.part, unchecked: undefined } : draftToTeach(row.draft);
  if (source === null) {
    if (row.kind === 'own-lesson') plan.missingLesson = row;
    return false;
  }
  const hasStarted = await plan.tryToGive(source.lesson, { unchecked: source.unchecked, item });
  if (hasStarted) classroom.showLesson();
  return hasStarted;
}
