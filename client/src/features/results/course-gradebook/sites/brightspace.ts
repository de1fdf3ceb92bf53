import { mostlyHolds, parseMaximum, type Column, type Table } from '../table.ts';
import { gradeColumn, type Layout } from './layout.ts';

/** A title is `NAME Points Grade <Numeric MaxPoints:10 Weight:5>`. The details are optional. */
const DETAILS = / ?<\p{L}[^<>]*>$/u;
const MAXIMUM = /<[^<>:]*m[aá]x[^<>:]*: ?(\d[\d.,]*)/i;
const POINTS = / Points Grade$/i;
/** Weighted grades and scheme symbols, named by the title's last words. */
const OTHER_VALUE = /(?:weighted|gewichtete|gewogen) \S+$|pond[eé]r\S+$|s[yií]mboo?l\S*(?: d\S+(?: \S+)?)?$/i;
const TOTAL = /(?:num[eé]ra|d[eé]nomina)\S+$|(?:final grade|subtotal) scheme symbol$/i;
const OTHER_TYPE = /<(?:te(?:x|ks)t|calcul|f[oó]rm|select|pass)[^<>]*>$/i;

const nameOf = ({ title }: Column): string => title.replace(DETAILS, '');

export function brightspaceLayout({ columns }: Table): Layout | null {
  const isBrightspace = columns.some(
    (column) =>
      /^OrgDefinedId$/i.test(column.title) ||
      POINTS.test(nameOf(column)) ||
      MAXIMUM.test(column.title) ||
      mostlyHolds(column, /^#$/),
  );
  if (!isBrightspace) return null;
  const results = columns.filter(({ title }) =>
    [DETAILS, POINTS, OTHER_VALUE, TOTAL].some((pattern) => pattern.test(title)),
  );
  if (results.length === 0) return null;
  const items = results.filter((column) => !TOTAL.test(nameOf(column)) && !OTHER_TYPE.test(column.title));
  const grades = items
    .filter((column) => POINTS.test(nameOf(column)) || !OTHER_VALUE.test(nameOf(column)))
    .map((column) => gradeColumn(column, parseMaximum(MAXIMUM.exec(column.title)?.[1] ?? '')));
  return {
    site: 'brightspace',
    results,
    grades,
    advice:
      grades.length === 0 && items.length > 0
        ? 'has scheme symbols or weighted grades instead of points: export it again from Brightspace with “Points grade” selected'
        : undefined,
  };
}
