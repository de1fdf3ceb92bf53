import type { PdfFile } from '#shared/plans/pdf-pages.ts';
import { listStorage, readStorage, writeStorage } from '#client/src/ui/storage.ts';
import { displayCode, recentClassrooms } from './recent.ts';
import { listPdfs, removePdf } from '../pdf/stored-pdfs.ts';
import { OWN_PLAN_PREFIX } from './own-plan-prefix.ts';

/** Starts the name of the entry for one class: the hour in which it was last taught, and the hashes of its PDFs. */
const CLASS_PREFIX = 'class-pdfs:';
/** Another tab may have just stored a file that it has yet to put into a plan. */
const GRACE_MS = 5 * 60_000;
const HOUR_MS = 3_600_000;
/** A class whose key only its own tab has is not listed here, but may be in the middle of a lecture. */
const LECTURE_HOURS = 3;

/** A class needs the PDFs of its copy of its plan and of what it has seen, even after the teacher's plan has been deleted. */
export function noteClassPdfs(code: string, files: readonly Pick<PdfFile, 'hash'>[]): void {
  const hashes = [...new Set(files.map(({ hash }) => hash))];
  writeStorage(
    CLASS_PREFIX + displayCode(code),
    hashes.length === 0 ? null : [currentHour(), ...hashes].join(),
  );
}

/** For a page that does not know which PDFs the class has seen. */
export function addClassPdfs(code: string, files: readonly PdfFile[]): void {
  const [, ...known] = readStorage(CLASS_PREFIX + displayCode(code))?.split(',') ?? [];
  noteClassPdfs(code, [...known.map((hash) => ({ hash })), ...files]);
}

/** Removes the PDFs that no plan and no remembered class uses. It searches text, so a plan that cannot be read keeps its files. */
export async function removeUnusedPdfs(): Promise<void> {
  const remembered = recentClassrooms().map(({ code }) => CLASS_PREFIX + code);
  for (const { name, text } of listStorage(CLASS_PREFIX)) {
    const isRecent = Math.abs(currentHour() - Number.parseInt(text)) <= LECTURE_HOURS;
    if (!isRecent && !remembered.includes(name)) writeStorage(name, null);
  }
  await removeIfUnused(listPdfs().filter(({ storedAt }) => Math.abs(Date.now() - storedAt) > GRACE_MS));
}

/** Removes a class's PDFs, except those that a plan or another class uses. */
export async function forgetClassPdfs(code: string): Promise<void> {
  const name = CLASS_PREFIX + displayCode(code);
  const entry = readStorage(name) ?? '';
  writeStorage(name, null);
  await removeIfUnused(listPdfs().filter(({ hash }) => entry.includes(hash)));
}

async function removeIfUnused(pdfs: readonly { readonly hash: string }[]): Promise<void> {
  const users = [...listStorage(OWN_PLAN_PREFIX), ...listStorage(CLASS_PREFIX)];
  const unused = pdfs.filter(({ hash }) => !users.some(({ text }) => text.includes(hash)));
  // A file that the browser does not give up stays listed, and is tried again next time.
  await Promise.allSettled(unused.map(({ hash }) => removePdf(hash)));
}

function currentHour(): number {
  return Math.floor(Date.now() / HOUR_MS);
}
