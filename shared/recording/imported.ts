import type { FileText } from '../base/file-text.ts';
import { canonical } from '../base/json.ts';
import { chainIn, isIntact } from './codec.ts';
import { readRecording, type Damage, type Reading } from './read.ts';

/** What an editor did to a recording without changing anything that it says. */
export type Repair = 'different line endings' | 'blank lines' | 'different whitespace';

/** A reading of a file that somebody brings: `mended` says what was put back to how it had been written. */
export type ImportedRecording = Reading & { readonly repairs: readonly Repair[] };

/**
 * Reads a recording that may have been opened in an editor and saved again: with the line ends of Windows, with empty
 * lines, or with other spaces in its JSON. All of that is put back, and the chain proves that nothing else was changed.
 * Where something was, the damage says what.
 */
export function readImported({ text, isClean }: FileText): ImportedRecording {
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
  const other = reading.recording === null ? otherThanRecording(plain) : null;
  if (other !== null) return { ...reading, damage: { ...damage, message: other, torn: false }, repairs };
  if (damage.torn) return { ...reading, repairs };
  const lines = plain.split('\n');
  const respaced = lines.map(respace);
  if (respaced[damage.line - 1] !== lines[damage.line - 1]) {
    const again = readRecording(respaced.join('\n'));
    if (again.damage === null) return { ...again, repairs: [...repairs, 'different whitespace'] };
  }
  const message = isClean ? causeOf(damage, reading, lines) : ENCODING;
  return {
    ...reading,
    damage: { ...damage, line: numbers?.[damage.line - 1] ?? damage.line, message },
    repairs,
  };
}

const EMPTY_LINE = /(?:^|\n)[ \t]*\n|\n[ \t]+$/;

const ENCODING = 'is not valid UTF-8: the file was re-saved in another encoding';

/** `numbers` gets, for each line that is left, the place that it had, from 1. */
function withoutEmptyLines(text: string, numbers: number[]): string {
  const lines = text.split('\n');
  const kept = lines.filter((line, index) => {
    if (line.trim() === '') return false;
    numbers.push(index + 1);
    return true;
  });
  // A last line that has no end is one that was cut short.
  return kept.join('\n') + (lines.at(-1)?.trim() === '' ? '\n' : '');
}

/** The other files of this program that somebody may take for a recording; null for none of them. */
function otherThanRecording(text: string): string | null {
  if (!text.trimStart().startsWith('{')) return null;
  const head = text.slice(0, 10_000);
  if (/"steps"\s*:/.test(head)) return 'is a script, not a recording: run it with `simulate`';
  return /"op"\s*:/.test(head) ? 'is a history, not a recording: check it with `check`' : null;
}

/** A line as this program writes it, when it is JSON at all. */
function respace(text: string): string {
  try {
    const { chain, ...content } = JSON.parse(text) as Readonly<Record<string, unknown>>;
    // The members of a checkpoint are not sorted.
    const written = content['line'] === 'checkpoint' ? JSON.stringify(content) : canonical(content);
    return `{"chain":${JSON.stringify(chain)},${written.slice(1)}`;
  } catch {
    return text;
  }
}

/** What was done to a line that does not follow from the one before it, as far as those around it tell. */
function causeOf({ line, code, message }: Damage, { recording }: Reading, lines: readonly string[]): string {
  const [own = '', next = ''] = lines.slice(line - 1);
  // The next line vouches for this one's chain value; so its content is what was changed, or what came before it.
  if (code !== 'chain' || !isIntact(next, chainIn(own))) return message;
  const before = recording?.entries.at(-1)?.seq ?? 0;
  const seq = seqIn(own);
  if (seq === null) return message;
  const said = 'breaks the hash chain';
  if (seq === before + 2) return `${said}: entry ${before + 1} is missing`;
  if (seq > before + 2) return `${said}: entries ${before + 1} to ${seq - 1} are missing`;
  if (seq < before) return `${said}: it belongs earlier in the file`;
  return `${said}: it was changed, or an earlier line was removed`;
}

function seqIn(text: string): number | null {
  try {
    const { seq } = JSON.parse(text) as { readonly seq?: unknown };
    return typeof seq === 'number' ? seq : null;
  } catch {
    return null;
  }
}
