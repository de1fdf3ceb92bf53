import type { Row } from '../delimited-file.ts';
import { parseMaximum, textAt, type Column, type Table } from '../table.ts';
import { gradeColumn, type Layout } from './layout.ts';

/** A sum, but not an item such as "Total order broadcast". */
export const TOTAL =
  /(?:totaa?l[et]?|gesamt|razem|összegezve|合計|总分)$|^totale? (?:d[aeou]l?|cors\S+|curs\S*|categor\S+)(?: |$)|^summe\b|^итог|(?:current|final) (?:score|points|grade)$/i;
const NOT_A_GRADE =
  /^(?:|sections?|root account|institution|department|groups?|availability|status|suspended|total lateness \(h:m:s\)|notes|comments?|feedback(?: comments)?)$|^last (?:access|downloaded|modified)|^feedback:/i;
/** Points, or the mark of an excused student. Longer numbers are IDs, years or times. */
const GRADE = /^-?(?:\d{1,3}|\d*[.,]\d+)$|^(?:EX|N\/A|excused|exempt)$/i;

const POINTS = String.raw`(\d{1,3}(?:[.,]\d{1,2})?)`;
const UNIT = String.raw` ?(?:pts?\.?|points?|marks?)`;
/** An item's name and its maximum. A bare `(20)` is not among them, because Canvas writes an item's ID like that. */
const TITLES_WITH_MAXIMUM = [
  String.raw`(.+)\[${POINTS}\]`,
  String.raw`(.+)[[(]${POINTS}${UNIT}[\])]`,
  String.raw`(.+?)[ [(]{1,2}(?:max(?:imum)?\.?:?|out of) ?${POINTS}(?:${UNIT})?[\])]?`,
  String.raw`(.*?\D)[[(]?/${POINTS}[\])]?`,
].map((pattern) => new RegExp(`^${pattern}$`, 'i'));
/** What a title adds to an item's name if the column has comments on that item. */
const COMMENT_MARK =
  /^\* ?|^(?:comments?|feedback|notes?|remarks?)(?: on| for)?[ :-]{1,3}|[ :(-]{1,3}(?:comments?|feedback|notes?|remarks?)\)?$/i;

/** Gradescope follows each item with these columns. */
const DETAIL_MARK = / - (?:Max Points|Submission Time|Lateness \(H:M:S\))$/i;

/** The labels of rows below the titles, as Google Classroom and teachers write them. */
const POINTS_LABEL =
  /^(?:(?:max(?:imum|\.)? )?(?:points|marks|score|puntos|punkte|pontos|punti|punten)|max(?:imum|\.)?|out of|分数|满分):?$/i;
const DATE_LABEL = /^(?:(?:due )?date|fecha|datum|data|日期):?$/i;

/** A table from Google Classroom, or from no known course site. */
export function spreadsheetLayout({ columns, rows }: Table): Layout {
  const pointsRow = rows.find((row) => hasLabel(row, POINTS_LABEL));
  const items = columns.map((column) => {
    const { name, maximum } = parseTitle(column.title);
    const stated = maximum ?? parseMaximum(textAt(pointsRow, column.index)) ?? maximumBeside(column, columns);
    return { column, name, maximum: stated };
  });
  const isAboutItem = (name: string): boolean =>
    [COMMENT_MARK, DETAIL_MARK].some(
      (mark) => mark.test(name) && items.some((item) => item.name === name.replace(mark, '')),
    );
  // A title such as "Quiz: Email" or "Login (12)" belongs to a grade item.
  const results = items.filter(
    ({ column, name, maximum }) =>
      maximum !== null || isAboutItem(name) || /\(\d+\)$|^\p{L}+ ?: /u.test(column.title),
  );
  return {
    results: results.map(({ column }) => column),
    grades: items
      .filter(({ name }) => !isAboutItem(name))
      // A column with a maximum takes points, even if it holds only remarks such as "absent" so far.
      .filter(({ column, name, maximum }) =>
        couldTakePoints({ ...column, title: name, values: maximum === null ? column.values : [] }),
      )
      .map(({ column, maximum }) => gradeColumn(column, maximum)),
    headerRows: rows.filter((row) => row === pointsRow || hasLabel(row, DATE_LABEL)),
  };
}

/** Null unless the item's `Max Points` column has one number for everybody. */
function maximumBeside({ title }: Column, columns: readonly Column[]): number | null {
  const maxima = columns.find((other) => other.title.toLowerCase() === `${title} - Max Points`.toLowerCase());
  const [only = null, ...others] = new Set(maxima?.values.map(parseMaximum));
  return others.length === 0 ? only : null;
}

/** A label stands alone in the first two cells, where a student of that name would have a first name or an ID too. */
function hasLabel(row: Row, label: RegExp): boolean {
  const [only = '', ...others] = [textAt(row, 0), textAt(row, 1)].filter((text) => text !== '');
  return others.length === 0 && label.test(only);
}

function parseTitle(title: string): { readonly name: string; readonly maximum: number | null } {
  const match = TITLES_WITH_MAXIMUM.map((pattern) => pattern.exec(title)).find((found) => found !== null);
  const [, name = title, points = ''] = match ?? [];
  return { name: name.trim(), maximum: parseMaximum(points) };
}

export function couldTakePoints({ title, values }: Column): boolean {
  if (NOT_A_GRADE.test(title) || TOTAL.test(title)) return false;
  return values.length === 0 || values.some((text) => GRADE.test(text));
}
