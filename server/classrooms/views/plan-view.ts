import { isTaught, type ClassRow } from '#shared/plans/class-rows.ts';
import { rowsByItem } from '#shared/plans/rows.ts';
import { pdfOf } from '#shared/plans/slides.ts';
import { isOwnQuestion } from '#shared/teaching/questions/question-events.ts';
import type { ServerPayload } from '#shared/wire/events.ts';
import type { Interlude } from '#shared/wire/interlude.ts';
import { classRowsOf, findRow } from '../state/plan/records.ts';
import type { StoredPlan } from '../state/plan/stored-plan.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import { givenParts, revealedSetups } from './given-parts.ts';

/** A class's plan and its rows. It has the right answers of unasked questions, so it is only for the instructor. */
export function planViewOf(
  stored: Pick<StoredClassroom, 'plan' | 'history' | 'questions' | 'roster' | 'sequence'>,
): Omit<ServerPayload<'teaching-plan'>, 'now'> {
  const plan = stored.plan.current;
  const { clock } = plan ?? {};
  return {
    teachingPlan: plan?.teachingPlan ?? null,
    rows: plan === null ? [] : classRowsOf(plan, stored.roster.size).map((row) => atWallPage(row, stored)),
    started: plan === null ? [] : startedItems(plan),
    isPaused: plan?.onWall.slides !== undefined,
    isInOpeningLobby: plan?.isInOpeningLobby === true,
    clock: clock === undefined || clock.isStopped === true ? null : clock,
    given: givenParts(stored),
    revealedSetups: revealedSetups(stored),
  };
}

/** It is public, so it has only the title of the slides that are being shown. */
export function interludeOf({
  plan,
  questions,
  history,
}: Pick<StoredClassroom, 'plan' | 'questions' | 'history'>): Interlude | null {
  const { current } = plan;
  if (questions.shown !== null && isOwnQuestion(questions.shown.asked)) return null;
  const slides = current && findRow(current, current.onWall.slides);
  if (slides?.kind === 'pause') return { kind: 'slides', title: slides.title };
  const { afterError } = history.current;
  if (afterError !== undefined) return { kind: 'stopped', part: afterError };
  return current?.isInOpeningLobby === true ? { kind: 'lobby' } : null;
}

/** Whether the question on the screens is a row of the plan, or interrupts what `interludeOf` would show. */
export function isAskedOutsideRound({
  plan,
  questions,
  history,
}: Pick<StoredClassroom, 'plan' | 'questions' | 'history'>): boolean {
  const { onWall, isInOpeningLobby = false } = plan.current ?? {};
  const isOwn = questions.shown !== null && isOwnQuestion(questions.shown.asked);
  const coversInterlude =
    isInOpeningLobby || onWall?.slides !== undefined || history.current.afterError !== undefined;
  return isOwn && (onWall?.question !== undefined || coversInterlude);
}

/** A row's `page` follows the wall while that shows an earlier page of the same file. */
function atWallPage(row: ClassRow, { sequence }: Pick<StoredClassroom, 'sequence'>): ClassRow {
  const { entry, step = 0 } = (row.page !== undefined && sequence.lookingAt) || {};
  const isSameFile = entry?.kind === 'pages' && entry.pdf.hash === pdfOf(row.item)?.hash;
  return isSameFile ? { ...row, page: entry.pdf.first + step } : row;
}

function startedItems({ teachingPlan, records }: StoredPlan): string[] {
  const itemIds = new Map(rowsByItem(teachingPlan).map(({ row, itemId }) => [row.id, itemId]));
  return [...new Set(records.filter(isTaught).flatMap(({ id }) => itemIds.get(id) ?? []))];
}
