import type { Column, Table } from '../table.ts';
import { gradeColumn, type Layout } from './layout.ts';

/** A sum, but not an item such as "Total order broadcast". */
export const TOTAL =
  /(?:totaa?l[et]?|gesamt|razem|összegezve|合計|总分)$|^totale? (?:d[aeou]l?|cors\S+|curs\S*|categor\S+)(?: |$)|^summe\b|^итог|(?:current|final) (?:score|points|grade)$/i;
const NOT_A_GRADE =
  /^(?:|sections?|root account|institution|department|groups?|availability|status|suspended|notes|comments?|feedback(?: comments)?)$|^last (?:access|downloaded|modified)|^feedback:/i;
/** Points, or the mark of an excused student. Longer numbers are IDs, years or times. */
const GRADE = /^-?(?:\d{1,3}|\d*[.,]\d+)$|^(?:EX|N\/A)$/i;

/** A table from no known course site. */
export function spreadsheetLayout({ columns }: Table): Layout {
  return {
    // A title such as "Quiz: Email" or "Login (12)" belongs to a grade item.
    results: columns.filter(({ title }) => /\(\d+\)$|^\p{L}+ ?: /u.test(title)),
    grades: columns.filter(couldTakePoints).map((column) => gradeColumn(column, null)),
  };
}

export function couldTakePoints({ title, values }: Column): boolean {
  if (NOT_A_GRADE.test(title) || TOTAL.test(title)) return false;
  return values.length === 0 || values.some((text) => GRADE.test(text));
}
