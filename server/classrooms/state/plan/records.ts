/* The changes of state of a plan's rows. None of them knows the class or the time. */
import { isTaught, type ClassRow, type RowState } from '#shared/plans/class-rows.ts';
import { minutesAfter, partsHadBefore } from '#shared/plans/minutes.ts';
import type { PdfPages } from '#shared/plans/pdf-pages.ts';
import { rowsForClassOf, rowsOf, unusedId, withSingleRows } from '#shared/plans/rows.ts';
import { shareBefore } from '#shared/plans/slide-steps.ts';
import { openingPageOf, pdfOf } from '#shared/plans/slides.ts';
import { PLAN_ROWS_MAX, type PlanItem, type TeachingPlan } from '#shared/plans/teaching-plan.ts';
import { withSlidesResumed } from './interruption.ts';
import type { RowRecord, StoredPlan } from './stored-plan.ts';

export function freshPlan(teachingPlan: TeachingPlan): StoredPlan {
  return { teachingPlan, records: [], onWall: {} };
}

export function recordOf({ records }: StoredPlan, id: string | undefined): RowRecord | undefined {
  return records.find((record) => record.id === id);
}

export function stateOf(plan: StoredPlan, id: string): RowState {
  return recordOf(plan, id)?.state ?? 'to-come';
}

export function findRow({ teachingPlan }: StoredPlan, id: string | undefined): PlanItem | undefined {
  return id === undefined ? undefined : rowsOf(teachingPlan).find((row) => row.id === id);
}

export function rowsToCome(plan: StoredPlan): PlanItem[] {
  return rowsOf(plan.teachingPlan).filter(({ id }) => stateOf(plan, id) === 'to-come');
}

/** The highest page of a running row that the wall has shown. The teacher may have shortened the row since. */
export function pageOf(plan: StoredPlan, id: string, pdf: PdfPages): number {
  const record = recordOf(plan, id);
  return Math.min(Math.max(record?.page ?? 0, openingPageOf(pdf, record)), pdf.last);
}

/** The ID of the row that the class sees. */
export function topRowOf({ onWall }: StoredPlan): string | undefined {
  return onWall.question?.row ?? onWall.slides ?? onWall.act;
}

export function withRecordChanged(plan: StoredPlan, id: string, change: Partial<RowRecord>): StoredPlan {
  return { ...plan, records: plan.records.map((one) => (one.id === id ? { ...one, ...change } : one)) };
}

/** Puts a row in another state, and forgets what had happened to it, except how far its slides had come. */
export function withState(plan: StoredPlan, id: string, state: RowState): StoredPlan {
  const others = plan.records.filter((record) => record.id !== id);
  const { resumesAt, spentMs } = recordOf(plan, id) ?? {};
  if (resumesAt !== undefined) return { ...plan, records: [...others, { id, state, resumesAt, spentMs }] };
  return { ...plan, records: state === 'to-come' ? others : [...others, { id, state }] };
}

/** Leaves out those of `rows` that are to come. */
export function withLeftOut(plan: StoredPlan, rows: readonly PlanItem[]): StoredPlan {
  const toCome = rows.filter(({ id }) => stateOf(plan, id) === 'to-come');
  return toCome.reduce((changed, { id }) => withState(changed, id, 'left-out'), plan);
}

/**
 * Makes a row running, and returns its ID. A row that has been taught is repeated as a new row, before the next one.
 * The ID is undefined if the plan has no room for that.
 */
export function withRowRunning(plan: StoredPlan, row: PlanItem): { plan: StoredPlan; id?: string } {
  if (!isTaught(recordOf(plan, row.id))) return { plan: withState(plan, row.id, 'running'), id: row.id };
  const teachingPlan = withSingleRows(plan.teachingPlan);
  const { items } = teachingPlan;
  if (items.length >= PLAN_ROWS_MAX) return { plan };
  const id = unusedId(row.id, 'again', new Set(items.map((item) => item.id)));
  const next = items.findIndex((item) => stateOf(plan, item.id) === 'to-come');
  const repeated = {
    ...teachingPlan,
    items: items.toSpliced(next < 0 ? items.length : next, 0, { ...row, id }),
  };
  const records: RowRecord[] = [...plan.records, { id, state: 'running', isRepetition: true }];
  return { plan: { ...plan, teachingPlan: repeated, records }, id };
}

/**
 * Takes a row off the wall. If it is still running, it is done if it `wasUsed`, and otherwise to come again. Slides that
 * were used but have unseen pages are to come again from the first of those.
 */
export function withLayerCleared(
  stored: StoredPlan,
  layer: keyof StoredPlan['onWall'],
  wasUsed: boolean,
): StoredPlan {
  const plan = layer === 'slides' ? withSlidesResumed(stored) : stored;
  const { [layer]: leaving, ...onWall } = plan.onWall;
  const record = recordOf(plan, typeof leaving === 'object' ? leaving.row : leaving);
  if (record === undefined) return plan;
  const cleared = { ...plan, onWall };
  if (record.state === 'done') return cleared;
  if (wasUsed) return withUsedRowEnded(cleared, record);
  const { teachingPlan } = plan;
  const items = teachingPlan.items.filter(({ id }) => record.isRepetition !== true || id !== record.id);
  return withState({ ...cleared, teachingPlan: { ...teachingPlan, items } }, record.id, 'to-come');
}

/** The class has seen all pages of a repetition before. */
function withUsedRowEnded(plan: StoredPlan, { id, isRepetition }: RowRecord): StoredPlan {
  const pdf = pdfOf(findRow(plan, id));
  const resumesAt = pdf === null ? 0 : pageOf(plan, id, pdf) + 1;
  if (pdf === null || resumesAt > pdf.last || isRepetition === true)
    return withRecordChanged(plan, id, { state: 'done' });
  return withState(withRecordChanged(plan, id, { resumesAt }), id, 'to-come');
}

/** The rows as a class of this size has them. */
export function classRowsOf(plan: StoredPlan, students: number): ClassRow[] {
  const { teachingPlan, onWall, shareLeft } = plan;
  const items = rowsForClassOf(rowsOf(teachingPlan), students, ({ id }) => {
    const record = recordOf(plan, id);
    if (!isTaught(record)) return null;
    return record?.isReplaced === true ? 'lesson' : 'round';
  });
  return items.map((item, index) => {
    const { state = 'to-come', startedAt, endedAt, spentMs, isRepetition } = recordOf(plan, item.id) ?? {};
    const earlier = items.slice(0, index).filter(({ id }) => stateOf(plan, id) !== 'left-out');
    return {
      item,
      state,
      isOnWall: [onWall.act, onWall.slides, onWall.question?.row].includes(item.id),
      minutes: minutesAfter(item, partsHadBefore({ ...teachingPlan, items: earlier }, earlier.length)),
      ...(startedAt !== undefined && { startedAt }),
      ...(endedAt !== undefined && { endedAt }),
      ...(spentMs !== undefined && { spentMs }),
      ...(state === 'running' && item.id === onWall.act && shareLeft !== undefined && { shareLeft }),
      ...(isRepetition && { isRepetition }),
      ...placeInPdf(plan, item),
    };
  });
}

function placeInPdf(plan: StoredPlan, item: PlanItem): Partial<ClassRow> {
  const [pdf, record] = [pdfOf(item), recordOf(plan, item.id)];
  if (pdf === null || record === undefined) return {};
  const { id, state, resumesAt } = record;
  const shareFrom = (page: number): number => Math.min(1, 1 - shareBefore(pdf, page));
  const page = pageOf(plan, id, pdf);
  const onWall = id === plan.onWall.slides && { page, lastShownPage: page, shareLeft: shareFrom(page + 1) };
  const resumed = resumesAt !== undefined && { resumesAt };
  if (state === 'running') return { ...onWall, ...resumed, lastShownPage: page };
  if (state === 'done' || resumesAt === undefined) return { ...onWall };
  return { resumesAt, lastShownPage: resumesAt - 1, shareLeft: shareFrom(resumesAt) };
}
