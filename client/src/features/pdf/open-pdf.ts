import type { PdfDocument } from './pdf-document.ts';
import { readPdf } from './stored-pdfs.ts';

/** Each has a worker and the whole file in memory. A console needs the one on the wall, and the next. */
const OPEN_MAX = 3;

/** By hash. The one that was used last comes last. */
const opened = new Map<string, Promise<PdfDocument>>();

/** Rejects if the library cannot be loaded, and with the errors of pdf.js. It takes the bytes over. */
export async function openPdf(bytes: Uint8Array): Promise<PdfDocument> {
  const library = await import('./pdf-document.ts');
  return library.PdfDocument.open(bytes);
}

/** A PDF of this browser, which stays open for the next call. Rejects if it is gone or cannot be opened. */
export function openStoredPdf(hash: string): Promise<PdfDocument> {
  const opening = opened.get(hash) ?? readAndOpen(hash);
  keepOpen(hash, opening);
  return opening;
}

/** Takes over a PDF that has just been stored. If a page has opened it meanwhile, that one stays, because it may be drawing. */
export function adoptPdf(hash: string, pdf: PdfDocument): void {
  if (opened.has(hash)) pdf.close().catch(() => undefined);
  else keepOpen(hash, Promise.resolve(pdf));
}

function keepOpen(hash: string, opening: Promise<PdfDocument>): void {
  opened.delete(hash);
  opened.set(hash, opening);
  opening.catch(() => opened.get(hash) === opening && opened.delete(hash));
  const [oldest] = opened.keys();
  if (oldest !== undefined && opened.size > OPEN_MAX) close(oldest);
}

function close(hash: string): void {
  opened
    .get(hash)
    ?.then((pdf) => pdf.close())
    .catch(() => undefined);
  opened.delete(hash);
}

async function readAndOpen(hash: string): Promise<PdfDocument> {
  const bytes = await readPdf(hash);
  if (bytes === null) throw new Error('This browser no longer has the PDF.');
  return openPdf(bytes);
}
