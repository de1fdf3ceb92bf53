/* Which page of the teacher's PDF a class is at. The class stores only its number. */
import { isTaught } from '#shared/plans/class-rows.ts';
import { pageIn, type PdfPage, type PdfPages } from '#shared/plans/pdf-pages.ts';
import { isPdfRow, openingPageOf, pdfOf } from '#shared/plans/slides.ts';
import {
  findRow,
  pageOf,
  recordOf,
  rowsToCome,
  stateOf,
  withLayerCleared,
  withRecordChanged,
} from './records.ts';
import type { StoredPlan } from './stored-plan.ts';

/** The current page comes first. A teacher who leafs forward is soon two pages ahead. */
const PAGES_AHEAD = [0, 1, 2];

type OpenPdf = { readonly row: string; readonly pdf: PdfPages; readonly page: number };

/** Null unless slides with a PDF are on the wall, or beneath a question. */
export function openPdfOf(plan: StoredPlan): OpenPdf | null {
  const row = findRow(plan, plan.onWall.slides);
  const pdf = pdfOf(row);
  return row === undefined || pdf === null ? null : { row: row.id, pdf, page: pageOf(plan, row.id, pdf) };
}

export function hasPagesLeft(plan: StoredPlan): boolean {
  const open = openPdfOf(plan);
  return open !== null && open.page < open.pdf.last && stateOf(plan, open.row) === 'running';
}

/**
 * Null if these slides are not on the wall, or lack the page. A row goes back only to a page that it has skipped:
 * looking back shows the others, so a late turn from a second console cannot rewind it.
 */
export function withPageTurned(
  plan: StoredPlan,
  row: string,
  page: number,
  wasShown: (page: PdfPage) => boolean,
): StoredPlan | null {
  const open = openPdfOf(plan);
  if (open?.row !== row || page < open.pdf.first || page > open.pdf.last) return null;
  if (page >= open.page) return page === open.page ? plan : withRecordChanged(plan, row, { page });
  if (wasShown(pageIn(open.pdf, page))) return null;
  const resumesAt = Math.min(page, openingPageOf(open.pdf, recordOf(plan, row)));
  return withRecordChanged(plan, row, {
    page,
    resumesAt: resumesAt > open.pdf.first ? resumesAt : undefined,
  });
}

/** Makes slides that are to come open at a later page. */
export function withOpeningPage(plan: StoredPlan, row: string, page: number): StoredPlan {
  const [pdf, record] = [pdfOf(findRow(plan, row)), recordOf(plan, row)];
  if (pdf === null || isTaught(record) || page <= openingPageOf(pdf, record) || page > pdf.last) return plan;
  const others = plan.records.filter((other) => other !== record);
  return { ...plan, records: [...others, { ...record, id: row, state: 'to-come', resumesAt: page }] };
}

/** For the plan's next question. A PDF's page stays beneath it, because the question may show it. */
export function withSlidesPassed(plan: StoredPlan): StoredPlan {
  const open = openPdfOf(plan);
  if (open === null) return withLayerCleared(plan, 'slides', true);
  return hasPagesLeft(plan) ? plan : withRecordChanged(plan, open.row, { state: 'done' });
}

/** The current page, those that follow it, and the page at which the next slides open. */
export function comingPagesOf(plan: StoredPlan): PdfPage[] {
  const open = openPdfOf(plan);
  const next = rowsToCome(plan).find(isPdfRow);
  const upcoming = next ? [pageIn(next.pdf, openingPageOf(next.pdf, recordOf(plan, next.id)))] : [];
  if (open === null) return upcoming;
  const near = PAGES_AHEAD.map((offset) => open.page + offset)
    .filter((number) => number <= open.pdf.last)
    .map((number) => pageIn(open.pdf, number));
  return [...near, ...upcoming];
}
