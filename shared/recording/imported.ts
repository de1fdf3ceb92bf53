import type { FileText } from '#shared/base/file-text.ts';
import { canonical } from '#shared/base/json.ts';
import { chainIn, isIntact } from './codec.ts';
import { readRecording, type Damage, type RecordingReadResult } from './read.ts';

/** A formatting change made by an editor, which can be undone. */
export type Repair = 'different line endings' | 'blank lines' | 'different whitespace';

/** The result of reading a user's file. `repairs` lists the formatting changes that were undone. */
export type ImportedRecording = RecordingReadResult & { readonly repairs: readonly Repair[] };

/**
 * Reads a recording that an editor may have re-saved with Windows line endings, blank lines or different JSON
 * whitespace. These changes are undone, and the hash chain proves that nothing else changed. Otherwise `damage` says
 * what did.
 */
export function readImported({ text, invalidLine }: FileText): ImportedRecording {
  const repairs: Repair[] = [];
  let plain = text;
  if (plain.includes('\r')) {
    plain = plain.replace(/\r\n?/g, '\n');
    repairs.push('different line endings');
  }
  const numbers: number[] | null = EMPTY_LINE.test(plain) ? [] : null;
  if (numbers !== null) {
    plain = withoutEmptyLines(plain, numbers);
    repairs.push('blank lines');
  }
  const reading = readRecording(plain);
  const { damage } = reading;
  if (damage === null) return { ...reading, repairs };
  const other = reading.recording === null ? wrongFileKind(plain) : null;
  if (other !== null) return { ...reading, damage: { ...damage, message: other, torn: false }, repairs };
  if (damage.torn) return { ...reading, repairs };
  const lines = plain.split('\n');
  const respaced = lines.map(respace);
  if (respaced[damage.line - 1] !== lines[damage.line - 1]) {
    const again = readRecording(respaced.join('\n'));
    if (again.damage === null) return { ...again, repairs: [...repairs, 'different whitespace'] };
  }
  const line = numbers?.[damage.line - 1] ?? damage.line;
  const message = line === invalidLine ? ENCODING : causeOf(damage, reading, lines);
  return { ...reading, damage: { ...damage, line, message }, repairs };
}

const EMPTY_LINE = /(?:^|\n)[ \t]*\n|\n[ \t]+$/;

const ENCODING = 'is not valid UTF-8: the file was re-saved in another encoding';

/** Fills `numbers` with the original line number (from 1) of each remaining line. */
function withoutEmptyLines(text: string, numbers: number[]): string {
  const lines = text.split('\n');
  const nonEmpty = lines.filter((line, index) => {
    if (line.trim() === '') return false;
    numbers.push(index + 1);
    return true;
  });
  // Preserve a missing final line break, which indicates a truncated line.
  return nonEmpty.join('\n') + (lines.at(-1)?.trim() === '' ? '\n' : '');
}

/** An error message if the text is a script or a history rather than a recording; otherwise null. */
function wrongFileKind(text: string): string | null {
  if (!text.trimStart().startsWith('{')) return null;
  const head = text.slice(0, 10_000);
  if (/"steps"\s*:/.test(head)) return 'is a script, not a recording: run it with `simulate`';
  return /"op"\s*:/.test(head) ? 'is a history, not a recording: check it with `check`' : null;
}

/** Restores a line's original whitespace. Invalid JSON is returned unchanged. */
function respace(text: string): string {
  try {
    const { chain, ...content } = JSON.parse(text) as Readonly<Record<string, unknown>>;
    // A checkpoint's keys are not sorted.
    const written = content['line'] === 'checkpoint' ? JSON.stringify(content) : canonical(content);
    return `{"chain":${JSON.stringify(chain)},${written.slice(1)}`;
  } catch {
    return text;
  }
}

/** Diagnoses a break in the hash chain from the neighbouring lines. */
function causeOf(
  { line, code, message }: Damage,
  { recording }: RecordingReadResult,
  lines: readonly string[],
): string {
  const [own = '', next = ''] = lines.slice(line - 1);
  // If the next line confirms this line's hash, the change is in this line's content or before it.
  if (code !== 'chain' || !isIntact(next, chainIn(own))) return message;
  const before = recording?.entries.at(-1)?.seq ?? 0;
  const seq = seqIn(own);
  if (seq === null) return message;
  const prefix = 'breaks the hash chain';
  if (seq === before + 2) return `${prefix}: entry ${before + 1} is missing`;
  if (seq > before + 2) return `${prefix}: entries ${before + 1} to ${seq - 1} are missing`;
  if (seq < before) return `${prefix}: it belongs earlier in the file`;
  return `${prefix}: it was changed, or an earlier line was removed`;
}

function seqIn(text: string): number | null {
  try {
    const { seq } = JSON.parse(text) as { readonly seq?: unknown };
    return typeof seq === 'number' ? seq : null;
  } catch {
    return null;
  }
}
