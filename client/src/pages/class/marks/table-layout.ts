import { nameSearch } from '#shared/classroom/name-search.ts';
import { currentLanguage } from '#shared/text/catalogue.ts';
import type { MarksColumn, MarksRow, MarksTable } from '#shared/wire/marks.ts';
import { t } from './messages.ts';

/** What the panel beside the table shows. A student is named by any one of their records. */
export type Selection =
  | { readonly question: number; readonly person?: never }
  | { readonly person: string; readonly question?: never };

/** `index`: the column's place in a row's cells. */
export type PlacedColumn = { readonly column: MarksColumn; readonly index: number };
export type MeetingColumns = { readonly title: string; readonly columns: readonly PlacedColumn[] };

/** Each meeting with its columns. Two meetings on one day are told apart by their times. */
export function meetingsOf({ meetings, columns }: MarksTable): MeetingColumns[] {
  const placed = columns.map((column, index) => ({ column, index }));
  const dates = meetings.map(({ began }) => (began === null ? null : new Date(began)));
  return dates.map((date, meeting) => {
    const sharesDay = dates.some((other) => other !== date && other?.toDateString() === date?.toDateString());
    const title = date?.toLocaleString(currentLanguage(), {
      weekday: 'short',
      day: 'numeric',
      month: 'short',
      ...(sharesDay && { hour: 'numeric', minute: '2-digit' }),
    });
    return {
      title: title ?? t('meeting', { number: meeting + 1 }),
      columns: placed.filter(({ column }) => column.meeting === meeting),
    };
  });
}

export function sortedByName(rows: readonly MarksRow[]): MarksRow[] {
  const collator = new Intl.Collator(currentLanguage(), { numeric: true });
  return rows.toSorted((a, b) => collator.compare(a.name, b.name));
}

export function rowsMatching(rows: readonly MarksRow[], query: string): MarksRow[] {
  return rows.filter(nameSearch(query));
}

export function nameWithId({ name, studentId }: Pick<MarksRow, 'name' | 'studentId'>): string {
  return studentId === undefined ? name : `${name} (${studentId})`;
}
