import { isAdministration, type OperationRecord } from '../../../shared/sim/operation.ts';
import { judgeWords as words } from './words.ts';
import { answerText, operationText, standingOf } from '../run/operation-words.ts';
import type { RunJudgement } from '../../../shared/analysis/judge.ts';

/** People's names by node, where they are to be told. */
export type Names = Readonly<Record<string, string>>;

/** A run's operations as a table of texts, a line each: the first line names the columns. */
export function operationRows(
  operations: readonly OperationRecord[],
  { stale, lost, late, down }: Pick<RunJudgement, 'stale' | 'lost' | 'late' | 'down'>,
  names: Names | null,
): string[][] {
  const isStale = new Set(stale);
  const isLost = new Set(lost);
  const isLate = new Set(late);
  const isDown = new Set(down);
  const rows = operations.map((operation) => {
    const { id, node, invoked, returned } = operation;
    const outcome = returned === null ? words.columns.open : operation.class;
    const mark = isLost.has(id) ? words.fates.lost : isStale.has(id) ? words.fates.stale : '';
    const text = `${outcome} ${returned === null ? '' : answerText(operation)}`.trim();
    const took = returned === null ? '' : String(returned - invoked);
    const served = isDown.has(id) ? 'down' : isLate.has(id) ? 'late' : standingOf(operation);
    const counts = isAdministration(operation.kind) ? '' : words.countsAs[served];
    return [String(invoked), node, names?.[node] ?? '', operationText(operation), text, took, mark, counts];
  });
  const table = [[...words.reportColumns], ...rows];
  // Without names there is no column for them.
  return names === null ? table.map((row) => row.filter((_, index) => index !== 2)) : table;
}

/** A table as CSV (RFC 4180), with a byte order mark so that spreadsheet programs read it as UTF-8. */
export function toCsv(rows: readonly (readonly string[])[]): string {
  return `\uFEFF${rows.map((row) => `${row.map(cell).join(',')}\r\n`).join('')}`;
}

/**
 * Spreadsheet programs take a cell that begins with one of these for a formula, quoted or not (OWASP, "CSV
 * Injection"): an apostrophe before it makes it a text. Plain numbers stay numbers.
 */
const FORMULA = /^[=+\-@\t\r\n\uFF1D\uFF0B\uFF0D\uFF20]/;
const NUMBER = /^-?\d+(\.\d+)?$/;

function cell(text: string): string {
  const safe = FORMULA.test(text) && !NUMBER.test(text) ? `'${text}` : text;
  return `"${safe.replaceAll('"', '""')}"`;
}
