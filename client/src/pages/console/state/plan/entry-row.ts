import { hasBegun, type ClassRow } from '#shared/plans/class-rows.ts';
import { pdfOf } from '#shared/plans/slides.ts';
import type { PlanItem } from '#shared/plans/teaching-plan.ts';
import type { Entry } from '#shared/sequence/entries.ts';

const ROW_KINDS: Readonly<Record<Entry['kind'], readonly PlanItem['kind'][]>> = {
  pages: ['pause'],
  slides: ['pause'],
  question: ['question', 'case'],
  round: ['round'],
  comparison: ['round'],
  lesson: ['lesson', 'own-lesson'],
  ending: [],
};

/**
 * The row of the class's plan that an entry was shown for. Null if it has none. An earlier plan may have used the same
 * ID, so the ID alone does not decide.
 */
export function rowOfEntry(
  entry: Entry,
  entries: readonly Entry[],
  rows: readonly ClassRow[],
): ClassRow | null {
  const row = rows.find(({ item }) => item.id === entry.row);
  if (row === undefined || !ROW_KINDS[entry.kind].includes(row.item.kind)) return null;
  if (entry.kind === 'pages') return pdfOf(row.item)?.hash === entry.pdf.hash && hasBegun(row) ? row : null;
  const isLatest = entries.findLast((other) => other.row === entry.row) === entry;
  return isLatest && hasBegun(row) ? row : null;
}
