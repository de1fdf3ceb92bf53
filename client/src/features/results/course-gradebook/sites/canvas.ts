import type { Row } from '../delimited-file.ts';
import { parseMaximum, textAt, type Column, type Table } from '../table.ts';
import { gradeColumn, type Layout } from './layout.ts';

/** An assignment's title ends with its ID. */
const ASSIGNMENT = /\(\d+\)$/;
const SECTION = /^(?:sections?|secci[oó]n?|se[cç]?ção|sezione|sectie|seksjon|sektion|abschnitt)$/i;
const NOTES = /^(?:notes|notas|note|notizen|anmerkungen|notities|notater|anteckningar)$/i;
/** In an export with these columns, they are part of a student's ID. */
const ACCOUNT = /^(?:root account|integration id)$/i;

export function canvasLayout({ columns, rows }: Table): Layout | null {
  const assignments = columns.filter(({ title }) => ASSIGNMENT.test(title));
  const ids = columns.filter(({ title }) => /^ID$|\bSIS\b/i.test(title) && !ASSIGNMENT.test(title));
  // Every student has an ID, so in any language the row with numbers but no ID holds the points.
  const holdsPoints = (row: Row): boolean =>
    ids.length > 1 &&
    ids.every(({ index }) => textAt(row, index) === '') &&
    assignments.some(({ index }) => /^\d/.test(textAt(row, index)));
  const pointsRow =
    rows.find((row) => row.some(({ text }) => /^points\s+possible$/i.test(text))) ??
    rows.slice(0, 2).find(holdsPoints);
  if (pointsRow === undefined) return null;
  // Under a total, Canvas writes "(read only)". A new column with points becomes an assignment on import.
  const results = columns.filter(
    ({ title, index }) => ASSIGNMENT.test(title) || /^\d[\d.,\s]*$|^\(/.test(textAt(pointsRow, index)),
  );
  const grades = results
    .filter(({ index }) => !textAt(pointsRow, index).startsWith('('))
    .map((column) => gradeColumn(column, parseMaximum(textAt(pointsRow, column.index))));
  // Notes and other custom columns are imported too. If no title is known as the section's, any other column may be it.
  const section = columns.find(({ title }) => SECTION.test(title));
  const isAboutStudent = (column: Column): boolean =>
    column === section ||
    ids.includes(column) ||
    ACCOUNT.test(column.title) ||
    textAt(pointsRow, column.index) !== '';
  const isCustom = (column: Column): boolean =>
    section === undefined ? NOTES.test(column.title) : !isAboutStudent(column);
  const imported = columns.filter((column) => results.includes(column) || isCustom(column));
  return { site: 'canvas', results, grades, imported, headerRows: [pointsRow] };
}
