/* What the teacher can do in the overview. */
import type { ClassRow } from '#shared/plans/class-rows.ts';
import { isAsked } from '#shared/plans/rows.ts';
import { slideAt } from '#shared/plans/slide-steps.ts';
import { openingPageOf, pagesText } from '#shared/plans/slides.ts';
import type { EnabledMove, Move } from '../../frame/activity.ts';
import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
import { needOf, skipTo, startRow } from '../../state/plan/start-row.ts';
import { t as planText } from '../plan/messages.ts';
import { finishMove, successorMove } from '../plan/onward-move.ts';
import { t } from './messages.ts';
import type { ShownTile, Tile, TileSlide } from './tiles.ts';

/** Puts a tile on the wall again. Null returns to the present. */
export async function showAgain(classroom: ConsoleClassroom, tile: ShownTile | null): Promise<void> {
  const { sequence, cues } = classroom;
  if (tile === null) {
    await classroom.returnToPresent();
    if (classroom.summary?.isBlank === true) await cues.blank(false);
  } else {
    await sequence.jumpTo(tile.position);
  }
  // The question about a spoiler has a dialog of its own, but a refusal is shown in the overview.
  if (sequence.warning === null) classroom.setOverlay('overview', false);
}

export async function blankWall(classroom: ConsoleClassroom): Promise<void> {
  if (await classroom.cues.blank(true)) classroom.setOverlay('overview', false);
}

/** The entries of a tile's menu, the most likely one first. */
export function movesOf(classroom: ConsoleClassroom, { row, slide, state }: Tile): EnabledMove[] {
  if (row === null) return [];
  const { item } = row;
  if (row.state === 'to-come') return comingMovesOf(classroom, row, state === 'to-come' ? slide : null);
  if (row.state === 'left-out')
    return [{ label: t('bringBack'), press: () => classroom.cues.planRow('bring-back', item.id) }];
  if (state === 'to-come' && slide !== null)
    return [{ label: t('skipTo'), press: () => skipWithinRow(classroom, row, slide.first) }];
  if (state === 'skipped' && row.isOnWall && slide !== null)
    return [{ label: t('goOnFrom'), press: () => skipWithinRow(classroom, row, slide.first) }];
  const canRepeat = !row.isOnWall && needOf(classroom, item) === null;
  return canRepeat ? [{ label: t('again'), press: () => startRow(classroom, item) }] : [];
}

/** The entries of the last tile's menu. */
export function endMovesOf(classroom: ConsoleClassroom): Move[] {
  const { successor } = classroom.plan;
  return [finishMove(classroom), ...(successor === null ? [] : [successorMove(classroom, successor)])];
}

function comingMovesOf(classroom: ConsoleClassroom, row: ClassRow, slide: TileSlide | null): EnabledMove[] {
  const { cues, plan, slides } = classroom;
  const { item } = row;
  // On one slide's tile, the label must say that the whole part goes.
  const leaveOutLabel =
    slide === null
      ? t('leaveOut')
      : planText('leaveOutNamed', {
          title: pagesText({ ...slide.pdf, first: openingPageOf(slide.pdf, row) }),
        });
  const leaveOut = { label: leaveOutLabel, press: () => cues.planRow('leave-out', item.id) };
  if (needOf(classroom, item) !== null) return [leaveOut];
  const start = { label: t(isAsked(item) ? 'ask' : 'start'), press: () => startRow(classroom, item) };
  if (slide !== null && slide.first > openingPageOf(slide.pdf, row)) {
    const opening = slideAt(slide.pdf, openingPageOf(slide.pdf, row));
    const skip = { label: t('skipTo'), press: () => skipIntoRow(classroom, row, slide.first) };
    return [skip, { ...start, label: t('startAt', { slide: opening.number }) }, leaveOut];
  }
  const hasSomethingToSkip = plan.next?.id !== item.id || slides.hasNextPage;
  const skip = { label: t('skipTo'), press: () => skipTo(classroom, item) };
  return hasSomethingToSkip ? [start, skip, leaveOut] : [start, leaveOut];
}

/** Goes to a later or a skipped page of the slides that are running. */
async function skipWithinRow(classroom: ConsoleClassroom, { item }: ClassRow, page: number): Promise<void> {
  const { cues, slides, sequence } = classroom;
  // Starting slides that are already running only takes the question off them.
  const isCovered = sequence.entryAt(sequence.present)?.kind === 'question';
  if (isCovered && !(await cues.planItem(item.id))) return;
  if (await slides.turnTo(page)) classroom.setOverlay('overview', false);
}

/** Starts slides at a later page, and then leaves out the rows above them that are to come. */
async function skipIntoRow(classroom: ConsoleClassroom, { item }: ClassRow, page: number): Promise<void> {
  const { cues } = classroom;
  if (!(await cues.planItem(item.id, page))) return;
  classroom.setOverlay('overview', false);
  await cues.planRow('leave-out-earlier', item.id);
}
