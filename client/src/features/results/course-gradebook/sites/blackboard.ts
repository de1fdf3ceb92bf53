import { parseMaximum, type Column, type Table } from '../table.ts';
import { gradeColumn, LETTER, PERCENTAGE, type Layout } from './layout.ts';

/** A title is `NAME [Total Pts: 10 Score] |ID`, with the words in the teacher's language. */
const ITEM = /\| ?\d+$|\[Total Pts/i;
const DETAILS = /\[[^[\]:]*:([^[\]\d]*)(\d[\d.,' ]*)([^[\]\d.,' ][^[\]]*)?\][^[\]]*$/;
/** Text, or a pair such as Complete/Incomplete. */
const WORDS = /^(?:text|tekst|testo)|\//i;

export function blackboardLayout({ columns }: Table): Layout | null {
  const results = columns.filter(({ title }) => ITEM.test(title));
  if (results.length === 0) return null;
  const items = results.map(readItem).filter(({ isCalculated }) => !isCalculated);
  return {
    site: 'blackboard',
    results,
    grades: items.filter(({ takesPoints }) => takesPoints).map(({ grade }) => grade),
    advice: items.some(({ takesPoints }) => !takesPoints)
      ? 'has columns of percentages, letters or text: to fill one, set it to Score or Points in Blackboard and export again'
      : undefined,
  };
}

function readItem(column: Column) {
  const [, qualifier = '', points = '', display = ''] = DETAILS.exec(column.title) ?? [];
  // Only in English is a comma known to separate thousands.
  const maximum = parseMaximum(/Total Pts/i.test(column.title) ? points.replace(/,(?=\d{3})/g, '') : points);
  return {
    grade: gradeColumn(column, maximum),
    // A total is worth "up to" its points.
    isCalculated: qualifier.trim() !== '',
    takesPoints: PERCENTAGE.test(display) ? maximum === 100 : !LETTER.test(display) && !WORDS.test(display),
  };
}
