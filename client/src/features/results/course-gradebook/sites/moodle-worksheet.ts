import { mostlyHolds, parseMaximum, textAt, type Column, type Table } from '../table.ts';
import { gradeColumn, type Layout } from './layout.ts';

const MAXIMUM =
  /^(?:maximum grade|bestwertung|note maximale|(?:calificación|nota) máxima|(?:voto|valutazione) massim[oa])$/i;
const GRADE = /^(?:grade|bewertung|note|calificación|nota|voto|valutazione)$/i;
const SCALE = /^(?:scale|skala|barème|e?scala|schaal)$/i;
/** "Participant 9001", in any language. */
const PARTICIPANT = /^\p{L}[^\d@]+\d+$/u;
const NO = /^(?:no|non|nein|nee|nej|nei|nie|ne|não|нет|いいえ|否)$/i;

/** An assignment's grading worksheet. Its grade is followed by the maximum or the scale, then "Grade can be changed". */
export function moodleWorksheetLayout({ columns }: Table): Layout | null {
  const named = columns.find(({ title }) => GRADE.test(title));
  if (named !== undefined && columns.some(({ title }) => SCALE.test(title)))
    return {
      results: [named],
      grades: [],
      advice:
        'is for an assignment that is graded on a scale: set its grade type to “Point” in Moodle and download it again',
    };
  const maximum = columns.find(({ title }) => MAXIMUM.test(title)) ?? findMaximum(columns);
  const grade = maximum && (named ?? columns[maximum.index - 1]);
  if (maximum === undefined || grade === undefined) return null;
  const [stated = null, ...others] = new Set(maximum.values.map(parseMaximum));
  return {
    site: 'moodle-worksheet',
    results: [grade, maximum],
    grades: [gradeColumn(grade, others.length === 0 ? stated : null)],
    // A worksheet belongs to one assignment, and its import needs the other columns.
    imported: [],
    decimalMark: '.',
    // A marking workflow puts its state between the two.
    isLocked: (row) => [1, 2].some((offset) => NO.test(textAt(row, maximum.index + offset))),
  };
}

/** Recognises a worksheet in another language by its shape: every participant has the same number, then a word. */
function findMaximum(columns: readonly Column[]): Column | undefined {
  const [first] = columns;
  if (first === undefined || !mostlyHolds(first, PARTICIPANT)) return undefined;
  const isFull = (column: Column | undefined, pattern: RegExp): boolean =>
    column?.values.length === first.values.length && mostlyHolds(column, pattern);
  // "Last modified (grade)" repeats the title of the grade column.
  const isGrade = (column: Column | undefined): boolean =>
    column !== undefined &&
    columns.some(({ title }) => title.toLowerCase().includes(`(${column.title.toLowerCase().slice(0, 3)}`));
  return columns.find(
    (column, index) =>
      isFull(column, /^\d{1,4}(?:[.,]\d+)?$/) &&
      new Set(column.values).size === 1 &&
      isFull(columns[index + 1], /^\D+$/) &&
      isGrade(columns[index - 1]),
  );
}
