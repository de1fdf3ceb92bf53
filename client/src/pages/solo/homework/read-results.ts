import { unzipSync } from 'fflate';
import * as v from 'valibot';
import { RESULT_FORMAT, RESULT_VERSION, ResultFile } from './result-file.ts';
import { homeworkWords } from './words.ts';

const t = homeworkWords.unreadable;

export const RESULT_LIMITS = { fileBytes: 1024 * 1024, zipBytes: 64 * 1024 * 1024, files: 2000 } as const;

/** What came of one file, or of one entry in a ZIP archive. */
export type Submission =
  | { readonly file: string; readonly result: ResultFile }
  | { readonly file: string; readonly result: null; readonly problem: string };

/** What operating systems add to folders and archives. */
const CLUTTER = /(?:^|\/)(?:__MACOSX\/|\._|\.DS_Store$|Thumbs\.db$|desktop\.ini$)/;

/** Reads a result file, or a ZIP archive of them as course sites deliver it. Never rejects. */
export async function readSubmissions(file: File): Promise<Submission[]> {
  if (CLUTTER.test(file.name)) return [];
  if (file.size > RESULT_LIMITS.zipBytes) return [refuse(file.name, t.tooLarge)];
  const buffer = await file.arrayBuffer().catch(() => null);
  if (buffer === null) return [refuse(file.name, t.folder)];
  const bytes = new Uint8Array(buffer);
  return isZip(bytes) ? readZip(file.name, bytes) : [readResult(file.name, bytes)];
}

function readZip(name: string, bytes: Uint8Array): Submission[] {
  const skipped: Submission[] = [];
  let [count, total] = [0, 0];
  let entries: Record<string, Uint8Array>;
  try {
    entries = unzipSync(bytes, {
      filter: ({ name: entry, originalSize }) => {
        if (entry.endsWith('/') || CLUTTER.test(entry) || ++count > RESULT_LIMITS.files) return false;
        if (originalSize > RESULT_LIMITS.fileBytes) skipped.push(refuse(`${name}/${entry}`, t.tooLarge));
        else total += originalSize;
        return originalSize <= RESULT_LIMITS.fileBytes && total <= RESULT_LIMITS.zipBytes;
      },
    });
  } catch {
    return [refuse(name, t.badZip)];
  }
  if (count > RESULT_LIMITS.files || total > RESULT_LIMITS.zipBytes) return [refuse(name, t.zipTooLarge)];
  // Word and LibreOffice documents are ZIP archives too.
  if ('[Content_Types].xml' in entries || 'mimetype' in entries) return [refuse(name, t.document)];
  if (count === 0) return [refuse(name, t.empty)];
  return [
    ...Object.entries(entries).map(([entry, data]) => readResult(`${name}/${entry}`, data)),
    ...skipped,
  ];
}

function readResult(file: string, bytes: Uint8Array): Submission {
  if (bytes.length > RESULT_LIMITS.fileBytes) return refuse(file, t.tooLarge);
  if (isZip(bytes)) return refuse(file, t.nestedZip);
  const text = decode(bytes).trim();
  if (text === '') return refuse(file, t.empty);
  if (/^(?:\{\\rtf|%PDF)/.test(text)) return refuse(file, t.document);
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return refuse(file, text.includes(RESULT_FORMAT) ? t.damaged : t.otherFile);
  }
  if (!v.is(v.object({ format: v.literal(RESULT_FORMAT) }), value))
    return refuse(file, v.is(v.object({ script: v.object({}) }), value) ? t.lessonFile : t.otherFile);
  if (v.is(v.object({ version: v.pipe(v.number(), v.gtValue(RESULT_VERSION)) }), value))
    return refuse(file, t.newer);
  const parsed = v.safeParse(ResultFile, value);
  return parsed.success ? { file, result: parsed.output } : refuse(file, t.damaged);
}

/** A file that was opened and saved again in an editor may be in UTF-16 or Windows-1252. */
function decode(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0))
    return new TextDecoder('utf-16le').decode(bytes);
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0))
    return new TextDecoder('utf-16be').decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}

function isZip([first, second, third = 0]: Uint8Array): boolean {
  return first === 0x50 && second === 0x4b && third < 8;
}

function refuse(file: string, problem: string): Submission {
  return { file, result: null, problem };
}
