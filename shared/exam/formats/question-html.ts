import type { FigureTable } from '../figure-table.ts';
import { t } from '../messages.ts';
import type { ExamQuestion } from '../wording.ts';
import { element, type Markup } from './markup.ts';

/** A course site has no stylesheet for a question's table. With these sizes, every table fits a phone. */
const TABLE_STYLE = 'border-collapse: collapse; margin-bottom: 1em; font-size: 0.875em;';
const CELL_STYLE = 'border: 1px solid #888; padding: 4px 5px; text-align: left;';

export function questionHtml({ rule, table, text, instruction }: ExamQuestion): string {
  return element(
    'div',
    {},
    element('p', {}, ...rule.map((part) => (part.isBold ? element('strong', {}, part.text) : part.text))),
    ...(table === null ? [] : tableHtml(table)),
    element('p', {}, element('strong', {}, text), ' ', instruction),
  ).source;
}

export function feedbackHtml({ answer, reasons }: ExamQuestion): string {
  const paragraphs = [t('answer', { answer }), ...reasons].map((text) => element('p', {}, text));
  return element('div', {}, ...paragraphs).source;
}

function tableHtml({ note, headings, rows }: FigureTable): Markup[] {
  const headingCells = headings.map((text) => element('th', { scope: 'col', style: CELL_STYLE }, text));
  const bodyRows = rows.map((cells) =>
    element('tr', {}, ...cells.map((text) => element('td', { style: CELL_STYLE }, text))),
  );
  const table = element(
    'table',
    { style: TABLE_STYLE },
    element('thead', {}, element('tr', {}, ...headingCells)),
    element('tbody', {}, ...bodyRows),
  );
  return note === '' ? [table] : [element('p', {}, note), table];
}
