/* The rows of a class's plan, each with its state. The server stores the states, and every page reads them from here. */
import { equal } from '#shared/base/json.ts';
import type { PlanItem } from './teaching-plan.ts';

export type RowState = 'to-come' | 'running' | 'done' | 'left-out';

/** Times are milliseconds since 1970. A row has none until the clock has counted it. */
export type ClassRow = {
  /** As this class has it: a large class has a lesson in place of Three regions. */
  readonly item: PlanItem;
  readonly state: RowState;
  /** It is on the wall, or only covered by slides or a question. A row that is done stays there until another replaces it. */
  readonly isOnWall: boolean;
  /** As planned. */
  readonly minutes: number;
  readonly startedAt?: number | undefined;
  readonly endedAt?: number | undefined;
  /** Up to the class's latest step, and without the rows that covered it. */
  readonly spentMs?: number | undefined;
  /** Of a running round or lesson, or an unfinished PDF: the share of its minutes that its later steps take. */
  readonly shareLeft?: number | undefined;
  /** Of slides with a PDF that are on the wall: the current page, which is an earlier one while the teacher looks back. */
  readonly page?: number | undefined;
  /** Of slides with a PDF that are on the wall, or that the class has begun but not finished: the highest page that it has seen. */
  readonly lastShownPage?: number | undefined;
  /** Of such slides that were left midway: the page at which they open. */
  readonly resumesAt?: number | undefined;
  /** The row was added by Again. */
  readonly isRepetition?: true | undefined;
};

/** From the top down: a question covers slides, and slides cover a round or a lesson. */
const LAYERS: readonly (readonly PlanItem['kind'][])[] = [
  ['question', 'case'],
  ['pause'],
  ['round', 'lesson', 'own-lesson'],
];

/** Null at the end of the plan. */
export function nextRowOf(rows: readonly ClassRow[]): ClassRow | null {
  return rows.find(({ state }) => state === 'to-come') ?? null;
}

/** The topmost comes first. */
export function rowsOnWall(rows: readonly ClassRow[]): ClassRow[] {
  return LAYERS.flatMap((kinds) =>
    rows.filter(({ item, isOnWall }) => isOnWall && kinds.includes(item.kind)),
  );
}

/** The round, comparison or lesson on the wall, even if it is covered. Null if that is no row of the plan. */
export function actRowOf(rows: readonly ClassRow[]): ClassRow | null {
  return rows.find(({ item, isOnWall }) => isOnWall && LAYERS.at(-1)?.includes(item.kind)) ?? null;
}

export function isTaught(row: { readonly state: RowState } | undefined): boolean {
  return row?.state === 'running' || row?.state === 'done';
}

/** Such a row is fixed. Slides that were left midway have begun, although they are to come or left out. */
export function hasBegun(row: Pick<ClassRow, 'state' | 'resumesAt'> | undefined): boolean {
  return isTaught(row) || row?.resumesAt !== undefined;
}

export function isFinished(rows: readonly ClassRow[]): boolean {
  return rows.every(({ state }) => state === 'done' || state === 'left-out');
}

/**
 * Whether a row is still the same row after a change. Unfinished slides may get another file or last page, and slides
 * that were left out before they began may change in any way.
 */
export function staysSameRow(
  row: PlanItem,
  progress: Pick<ClassRow, 'state' | 'resumesAt'> | undefined,
  changed: PlanItem,
): boolean {
  if (row.kind !== 'pause' || changed.kind !== 'pause' || progress === undefined || progress.state === 'done')
    return hasSameContent(row, changed);
  if (!hasBegun(progress)) return progress.state === 'left-out' || hasSameContent(row, changed);
  return row.title === changed.title && (row.pdf === undefined || row.pdf.first === changed.pdf?.first);
}

/** Whether two rows teach the same. Their minutes may differ, and an own lesson's draft may have been edited. */
export function hasSameContent(one: PlanItem, other: PlanItem): boolean {
  const contentOf = (row: PlanItem): object =>
    row.kind === 'own-lesson'
      ? { draft: row.draft }
      : { ...row, id: '', minutes: 0, ...(row.kind === 'round' && { steps: row.steps ?? [] }) };
  return equal(contentOf(one), contentOf(other));
}
