import { FileTextError } from '#shared/base/file-text.ts';
import type { Encoding } from './encoding.ts';

/** A cell's text, and its place in `DelimitedFile.raw`, quotes included. */
export type Cell = { readonly text: string; readonly start: number; readonly end: number };
export type Row = readonly Cell[];

/** A CSV or tab-separated file that can be changed in place. CSV libraries do not report where a cell is. */
export type DelimitedFile = {
  /** One character for each byte, or for each code unit of UTF-16, so that writing it back loses nothing. */
  readonly raw: string;
  readonly encoding: Encoding;
  readonly delimiter: string;
  /** Without empty rows. */
  readonly rows: readonly Row[];
};

export type FileEdits = {
  readonly column: number;
  /** ASCII text for some rows' cells in that column. */
  readonly texts: ReadonlyMap<Row, string>;
  readonly omittedRows: ReadonlySet<Row>;
  readonly omittedColumns: ReadonlySet<number>;
  readonly delimiter: string;
};

/** These also occur unquoted in times and titles. */
const RARE_DELIMITERS = [':', '|'];
const DELIMITERS = ['\t', ';', ',', ...RARE_DELIMITERS];
const QUOTED = /^"[^"]*(?:""[^"]*)*"$/;
/** Byte order marks as they appear in `raw`, and Excel's line that names the delimiter. */
const PREAMBLE = /^(?:\uFEFF|\xEF\xBB\xBF)*(?:"?sep=.[^\r\n]*)?/i;
/** The signatures of .xlsx and .ods, and of .xls. */
const WORKBOOK = /^(?:PK\p{Cc}|\xD0\xCF)/u;
/** The start of XML, HTML and JSON. */
const MARKUP = /^(?:\xEF\xBB\xBF)?\s*[<{[]/;
const NOT_CSV = 'is not a CSV file: export the gradebook as CSV or plain text';
/** In these encodings, the second byte of a character can be that of a vertical bar. */
const TWO_BYTES: Partial<Record<Encoding, RegExp>> = {
  shift_jis: /[\x81-\x9F\xE0-\xFC][@-\xFE]/g,
  gb18030: /[\x81-\xFE][@-\xFE]/g,
  big5: /[\x81-\xFE][@-\xFE]/g,
};

/** Throws FileTextError for a spreadsheet's own format, which has no text encoding. */
export function refuseWorkbook(bytes: Uint8Array): void {
  if (WORKBOOK.test(String.fromCharCode(...bytes.subarray(0, 3)))) throw new FileTextError(NOT_CSV);
}

/** Throws FileTextError. */
export function readDelimitedFile(bytes: Uint8Array, encoding: Encoding): DelimitedFile {
  const raw = rawOf(bytes, encoding);
  if (MARKUP.test(raw)) throw new FileTextError(NOT_CSV);
  const twoBytes = TWO_BYTES[encoding];
  const masked = twoBytes === undefined ? raw : raw.replace(twoBytes, '__');
  const [best] = DELIMITERS.map((delimiter) => {
    const rows = splitRows(masked, delimiter);
    const isPlausible = !RARE_DELIMITERS.includes(delimiter) || hasHeader(rows);
    return { delimiter, rows, fit: isPlausible ? tableFit(rows) : 0 };
  }).sort((a, b) => b.fit - a.fit);
  if (best === undefined || best.fit === 0)
    throw new FileTextError(
      'has no columns separated by commas, semicolons, colons or tabs: choose the CSV file that your course site exported',
    );
  const unclosed = best.rows.flat().find(isUnclosed);
  if (unclosed !== undefined) {
    const line = raw.slice(0, unclosed.start).split(/\r\n?|\n/).length;
    throw new FileTextError(`has a quotation mark on line ${line} that is never closed: export it again`);
  }
  const decoder = new TextDecoder(encoding);
  const decode = (text: string): string =>
    /[^ -~]/.test(text) ? decoder.decode(bytesOf(text, encoding)) : text;
  const rows = best.rows
    .map((row) =>
      row.map(({ start, end }) => ({ start, end, text: unquote(decode(raw.slice(start, end))).trim() })),
    )
    .filter((row) => row.some(({ text }) => text !== ''));
  return { raw, encoding, delimiter: best.delimiter, rows };
}

/** The file with these edits. Every other byte stays as it is. */
export function writeCells(file: DelimitedFile, edits: FileEdits): Uint8Array<ArrayBuffer> {
  const { raw, encoding, rows } = file;
  let written = '';
  let position = 0;
  for (const row of rows) {
    const start = row[0]?.start ?? 0;
    if (edits.omittedRows.has(row)) {
      // Taking the line break before a row leaves the end of the file as it was.
      written += raw.slice(position, start - (raw.startsWith('\r\n', start - 2) ? 2 : 1));
    } else written += raw.slice(position, start) + editedRow(file, row, edits);
    position = row.at(-1)?.end ?? start;
  }
  return bytesOf(written + raw.slice(position), encoding);
}

function editedRow(
  file: DelimitedFile,
  row: Row,
  { column, texts, omittedColumns, delimiter }: FileEdits,
): string {
  const cells = row.map(({ start, end }) => {
    const cell = file.raw.slice(start, end);
    const needsQuotes = delimiter !== file.delimiter && cell.includes(delimiter) && !QUOTED.test(cell.trim());
    return needsQuotes ? `"${cell.replaceAll('"', '""')}"` : cell;
  });
  const text = texts.get(row);
  if (text !== undefined) {
    // Some programs omit the empty cells at the end of a row.
    while (cells.length <= column) cells.push('');
    cells[column] = cells[column]?.startsWith('"') || text.includes(delimiter) ? `"${text}"` : text;
  }
  return cells.filter((_, index) => !omittedColumns.has(index)).join(delimiter);
}

function rawOf(bytes: Uint8Array, encoding: Encoding): string {
  if (!encoding.startsWith('utf-16')) return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
  if (bytes.length % 2 !== 0) throw new FileTextError('is incomplete: export it again');
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const unitAt = (index: number): number => view.getUint16(2 * index, encoding === 'utf-16le');
  return Array.from({ length: bytes.length / 2 }, (_, index) => String.fromCharCode(unitAt(index))).join('');
}

function bytesOf(raw: string, encoding: Encoding): Uint8Array<ArrayBuffer> {
  const isWide = encoding.startsWith('utf-16');
  const view = new DataView(new ArrayBuffer(raw.length * (isWide ? 2 : 1)));
  for (let index = 0; index < raw.length; index++) {
    if (isWide) view.setUint16(2 * index, raw.charCodeAt(index), encoding === 'utf-16le');
    else view.setUint8(index, raw.charCodeAt(index));
  }
  return new Uint8Array(view.buffer);
}

/** The cells' text is still quoted and undecoded. */
function splitRows(raw: string, delimiter: string): Row[] {
  const cell = new RegExp(`(?: *"[^"]*(?:""[^"]*)*"?)?[^${delimiter}\\r\\n]*`, 'y');
  const rows: Row[] = [];
  let row: Cell[] = [];
  for (let start = PREAMBLE.exec(raw)?.[0].length ?? 0; start <= raw.length; start = cell.lastIndex + 1) {
    cell.lastIndex = start;
    const text = cell.exec(raw)?.[0] ?? '';
    row.push({ text, start, end: cell.lastIndex });
    if (raw[cell.lastIndex] === delimiter) continue;
    if (row.length > 1 || text !== '') rows.push(row);
    row = [];
  }
  return rows;
}

/** How well a delimiter fits: how often it occurs in the largest set of rows that have the same width. */
function tableFit(rows: readonly Row[]): number {
  const byWidth = new Map<number, number>();
  for (const { length } of rows) byWidth.set(length, (byWidth.get(length) ?? 0) + length - 1);
  return Math.max(0, ...byWidth.values());
}

/** Whether several rows are wide, and the first of them has titles, not the pieces of a time. */
function hasHeader(rows: readonly Row[]): boolean {
  const width = rows.reduce((most, { length }) => Math.max(most, length), 0);
  const [header = [], ...body] = rows.filter(({ length }) => length > Math.max(2, width / 2));
  return body.length > 0 && header.every(({ text }) => !/^\d\d(?:$|[,;\t"])/.test(text));
}

/** A quote that is never closed takes in the lines below, up to the next quote or the end of the file. */
function isUnclosed({ text }: Cell): boolean {
  const trimmed = text.trim();
  return (
    trimmed.startsWith('"') && !QUOTED.test(trimmed) && (/[\r\n]/.test(text) || !trimmed.includes('"', 1))
  );
}

function unquote(text: string): string {
  const trimmed = text.trim();
  return QUOTED.test(trimmed) ? trimmed.slice(1, -1).replaceAll('""', '"') : text;
}
