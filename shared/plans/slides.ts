/* Rows of slides that have a PDF. */
import type { ClassRow } from './class-rows.ts';
import { t } from './messages.ts';
import type { PdfFile, PdfPages } from './pdf-pages.ts';
import { shareBefore, slideRangeOf } from './slide-steps.ts';
import { ITEM_MINUTES_MAX, type ItemOf, type PlanItem } from './teaching-plan.ts';

export type PdfRow = ItemOf<'pause'> & { readonly pdf: PdfPages };

export function pdfOf(item: PlanItem | null | undefined): PdfPages | null {
  return item?.kind === 'pause' ? (item.pdf ?? null) : null;
}

export function isPdfRow(item: PlanItem | undefined): item is PdfRow {
  return pdfOf(item) !== null;
}

export function pagesText(pdf: Pick<PdfPages, 'first' | 'last' | 'steps'>): string {
  const { first, last } = slideRangeOf(pdf);
  return first === last ? t('page', { first }) : t('pages', { first, last });
}

/** The pages before `page` and those from it on, each with their share of the minutes. Both have the row's ID and title. */
export function splitSlides(row: PdfRow, page: number): [PdfRow, PdfRow] {
  const { pdf } = row;
  const minutes = wholeMinutes(row.minutes * shareBefore(pdf, page));
  return [
    { ...row, minutes, pdf: { ...pdf, last: page - 1 } },
    { ...row, minutes: wholeMinutes(row.minutes - minutes), pdf: { ...pdf, first: page } },
  ];
}

/** The nearest length that a row may have. */
export function wholeMinutes(minutes: number): number {
  return Math.min(Math.max(Math.round(minutes), 1), ITEM_MINUTES_MAX);
}

/** The page that the wall shows when the row starts. */
export function openingPageOf(pdf: PdfPages, row: Pick<ClassRow, 'resumesAt'> | undefined): number {
  return row?.resumesAt ?? pdf.first;
}

/** The row without the pages after `last`, and without their share of its minutes. */
export function endingAt(row: PdfRow, last: number): PdfRow {
  return last < row.pdf.last ? splitSlides(row, last + 1)[0] : row;
}

/** Each file once. */
export function pdfFilesOf(items: readonly PlanItem[]): PdfFile[] {
  const pdfs = items.flatMap((item) => pdfOf(item) ?? []);
  return [...new Map(pdfs.map((pdf) => [pdf.hash, pdf])).values()];
}
