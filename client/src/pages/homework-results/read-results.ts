import { unzipSync } from 'fflate';
import * as v from 'valibot';
import { decodeFile, FileTextError, type FileText } from '#shared/base/file-text.ts';
import { RESULT_FORMAT, RESULT_VERSION, ResultFile } from '#client/src/features/results/result-file.ts';
import { resultsInText } from '#client/src/features/results/result-text.ts';
import { t } from './messages.ts';

export const RESULT_LIMITS = { fileBytes: 1024 * 1024, zipBytes: 64 * 1024 * 1024, files: 2000 } as const;

/** What came of one file, one entry in a ZIP archive, or one pasted result. */
export type Submission =
  | { readonly file: string; readonly result: ResultFile }
  | { readonly file: string; readonly result: null; readonly problem: string };

/** What operating systems add to folders and archives. */
const CLUTTER = /(?:^|[/\\])(?:__MACOSX\/|\._|\.DS_Store$|Thumbs\.db$|desktop\.ini$)/;
/** The page gets a turn this often while files are read. */
const SLICE_MS = 40;

/**
 * Reads result files, texts with copied results, and ZIP archives of either, as course sites deliver them. It stops
 * after one more than a table can hold. Never rejects.
 */
export async function readSubmissions(files: readonly File[]): Promise<Submission[]> {
  const submissions: Submission[] = [];
  let sliceEnd = performance.now() + SLICE_MS;
  for (const file of files.filter(({ name }) => !CLUTTER.test(name))) {
    for (const submission of await submissionsIn(file)) {
      if (submissions.push(submission) > RESULT_LIMITS.files) return submissions;
      if (performance.now() < sliceEnd) continue;
      await new Promise((resolve) => setTimeout(resolve));
      sliceEnd = performance.now() + SLICE_MS;
    }
  }
  return submissions;
}

async function submissionsIn(file: File): Promise<Iterable<Submission>> {
  if (file.size > RESULT_LIMITS.zipBytes) return [refuse(file.name, t('unreadable.tooLarge'))];
  const buffer = await file.arrayBuffer().catch(() => null);
  if (buffer === null) return [refuse(file.name, t('unreadable.folder'))];
  const bytes = new Uint8Array(buffer);
  return isZip(bytes) ? readZip(file.name, bytes) : readFile(file.name, bytes);
}

type Entry = { readonly name: string; readonly size: number; readonly index: number };

function* readZip(name: string, bytes: Uint8Array): Generator<Submission, void, undefined> {
  const entries = entriesOf(bytes);
  if (entries === null) return yield refuse(name, t('unreadable.badZip'));
  // Word and LibreOffice documents are ZIP archives too.
  if (entries.some((entry) => ['[Content_Types].xml', 'mimetype'].includes(entry.name)))
    return yield refuse(name, t('unreadable.document'));
  if (entries.length === 0) return yield refuse(name, t('unreadable.empty'));
  const small = entries.filter(({ size }) => size <= RESULT_LIMITS.fileBytes);
  const total = small.reduce((sum, { size }) => sum + size, 0);
  if (entries.length > RESULT_LIMITS.files || total > RESULT_LIMITS.zipBytes)
    return yield refuse(name, t('unreadable.zipTooLarge'));
  for (const batch of batchesOf(small)) {
    const contents = extract(bytes, batch);
    for (const entry of batch) {
      // One damaged entry fails its whole batch.
      const content = (contents ?? extract(bytes, [entry]))?.[entry.name];
      const file = `${name}/${entry.name}`;
      yield* content === undefined ? [refuse(file, t('unreadable.badEntry'))] : readFile(file, content);
    }
  }
  for (const entry of entries)
    if (entry.size > RESULT_LIMITS.fileBytes) yield refuse(`${name}/${entry.name}`, t('unreadable.tooLarge'));
}

/** Null if the archive is damaged. */
function entriesOf(zip: Uint8Array): Entry[] | null {
  const entries: Entry[] = [];
  try {
    unzipSync(zip, {
      filter: ({ name, originalSize: size }) => {
        entries.push({ name, size, index: entries.length });
        return false;
      },
    });
  } catch {
    return null;
  }
  return entries.filter(({ name }) => !/[/\\]$/.test(name) && !CLUTTER.test(name));
}

/** Entries are extracted by name, and namesakes' files may have the same one, so those go into different batches. */
function batchesOf(entries: readonly Entry[]): Entry[][] {
  const batchSize = 100;
  const batches: Entry[][] = [];
  for (const entry of entries) {
    const last = batches.at(-1);
    if (last !== undefined && last.length < batchSize && last.every(({ name }) => name !== entry.name))
      last.push(entry);
    else batches.push([entry]);
  }
  return batches;
}

function extract(zip: Uint8Array, entries: readonly Entry[]): Record<string, Uint8Array | undefined> | null {
  const wanted = new Set(entries.map(({ index }) => index));
  let index = 0;
  try {
    return unzipSync(zip, { filter: () => wanted.has(index++) });
  } catch {
    return null;
  }
}

function* readFile(file: string, bytes: Uint8Array): Generator<Submission, void, undefined> {
  if (bytes.length > RESULT_LIMITS.fileBytes) return yield refuse(file, t('unreadable.tooLarge'));
  if (isZip(bytes)) return yield refuse(file, t('unreadable.nestedZip'));
  let decoded: FileText;
  try {
    decoded = decodeFile(bytes);
  } catch (error) {
    if (!(error instanceof FileTextError)) throw error;
    return yield refuse(file, t('unreadable.encoding', { line: 1 }));
  }
  const text = decoded.text.trim();
  if (text === '') return yield refuse(file, t('unreadable.empty'));
  if (/^(?:\{\\rtf|%PDF)/.test(text)) return yield refuse(file, t('unreadable.document'));
  const value = parseJson(text);
  // A copied result is packed into ASCII, so the encoding of the text around it does not matter.
  if (value !== undefined && decoded.invalidLine !== null)
    return yield refuse(file, t('unreadable.encoding', { line: decoded.invalidLine }));
  if (value !== undefined) return yield check(file, value);
  let count = 0;
  for (const copied of resultsInText(text, RESULT_LIMITS.fileBytes)) {
    const name = t('unreadable.copiedResult', { file, number: ++count });
    yield 'value' in copied ? check(name, copied.value) : refuse(name, t('unreadable.cutShort'));
  }
  if (text.includes(RESULT_FORMAT)) yield refuse(file, t('unreadable.damaged'));
  else if (count === 0) yield refuse(file, t('unreadable.otherFile'));
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

const Marked = v.object({ format: v.literal(RESULT_FORMAT) });
const Newer = v.object({ version: v.pipe(v.number(), v.gtValue(RESULT_VERSION)) });

function check(file: string, value: unknown): Submission {
  if (!v.is(Marked, value))
    return refuse(
      file,
      v.is(v.object({ script: v.object({}) }), value)
        ? t('unreadable.lessonFile')
        : t('unreadable.otherFile'),
    );
  if (v.is(Newer, value)) return refuse(file, t('unreadable.newer'));
  const parsed = v.safeParse(ResultFile, value);
  return parsed.success ? { file, result: parsed.output } : refuse(file, t('unreadable.damaged'));
}

function isZip([first, second, third = 0]: Uint8Array): boolean {
  return first === 0x50 && second === 0x4b && third < 8;
}

function refuse(file: string, problem: string): Submission {
  return { file, result: null, problem };
}
