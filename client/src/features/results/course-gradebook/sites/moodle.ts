import { mostlyHolds, type Column, type Table } from '../table.ts';
import { gradeColumn, LETTER, PERCENTAGE, type Layout } from './layout.ts';
import { couldTakePoints, TOTAL } from './spreadsheet.ts';

/** A title is `NAME (Real)`, with the display type in the teacher's language. */
const DISPLAY = / \(([^()\d]+)\)$/;
const REAL = /^(?:reale?|punkte|brut|echt|reëel|valós|реална|thực|実データ|實得的)$/i;
const FEEDBACK = /feedback|retroalimenta|[ck]omm?ent|отзыв|フィードバック|反馈/i;
/** An activity's title starts with its type, as in `Quiz: NAME`. A manual item has only its name. */
const ACTIVITY = /^(?:H5P|[^\d:]+) ?:/;

const displayOf = ({ title }: Column): string => DISPLAY.exec(title)?.[1] ?? '';
const nameOf = ({ title }: Column): string => title.replace(DISPLAY, '');

/** A gradebook export. Its import reads every number as points, and takes a decimal point in every language. */
export function moodleLayout({ columns }: Table): Layout | null {
  const hasDisplays = columns.some((column) => displayOf(column) !== '');
  if (!columns.some((column) => isItem(column) || isExportTime(column, hasDisplays))) return null;
  // The title of an ID or email column can have brackets too.
  const results = columns.filter((column) => displayOf(column) !== '' && !mostlyHolds(column, /@|^\d{5}/));
  const real = results.filter((column) => REAL.test(displayOf(column)));
  const otherDisplays = new Set(results.filter(hasOtherDisplay).map(displayOf));
  const inPoints = real.length > 0 ? real : results.filter((column) => !otherDisplays.has(displayOf(column)));
  // The import can also map a column without a display type, from an old version or added by the teacher.
  const plain = columns.slice(results[0]?.index).filter((column) => displayOf(column) === '');
  return {
    site: 'moodle',
    results,
    grades: [...inPoints, ...plain]
      .filter((column) => couldTakePoints(column) && !TOTAL.test(nameOf(column)))
      .map((column) => ({ ...gradeColumn(column, null), isActivity: ACTIVITY.test(column.title) })),
    advice:
      inPoints.length === 0 && results.some((column) => !TOTAL.test(nameOf(column)))
        ? 'has percentages or letters, but Moodle imports points: export it again with the display type “Real”'
        : undefined,
    decimalMark: '.',
  };
}

function isItem(column: Column): boolean {
  return [REAL, PERCENTAGE, LETTER].some((display) => display.test(displayOf(column)));
}

/** The last column has the Unix time of the export in every row. Student numbers can look the same. */
function isExportTime(column: Column, hasDisplays: boolean): boolean {
  const isOneTime = column.values.length > 1 && new Set(column.values).size < column.values.length;
  return (
    /^last downloaded/i.test(column.title) || (hasDisplays && isOneTime && mostlyHolds(column, /^[12]\d{9}$/))
  );
}

function hasOtherDisplay(column: Column): boolean {
  return (
    [PERCENTAGE, LETTER, FEEDBACK].some((display) => display.test(displayOf(column))) ||
    mostlyHolds(column, /%|^[A-F][+-]?$/)
  );
}
