import { PDF_MEGABYTES_MAX, PDF_NAME_MAX, PDF_PAGES_MAX, type PdfFile } from '#shared/plans/pdf-pages.ts';
import { t } from './messages.ts';
import { adoptPdf, openPdf } from './open-pdf.ts';
import type { PdfDocument } from './pdf-document.ts';
import { PdfError } from './pdf-error.ts';
import { pdfHashOf } from './pdf-hash.ts';
import { storePdf } from './stored-pdfs.ts';

/** PDF readers look this far for the header. */
const HEADER_BYTES = 1024;
const PRESENTATION_NAME = /\.(?:pp[st][xm]?|potx?|f?odp|key|gslides)$/i;
/** By the names of pdf.js's errors. Any other error means that pdf.js itself did not run. */
const PROBLEMS: Readonly<Record<string, 'locked' | 'damaged' | 'oldBrowser' | undefined>> = {
  PasswordException: 'locked',
  InvalidPDFException: 'damaged',
  UnknownErrorException: 'damaged',
  // pdf.js has called a function that this browser lacks.
  TypeError: 'oldBrowser',
};

/** Checks a file that the teacher has chosen, and keeps it in this browser. Throws PdfError, and then keeps nothing. */
export async function importPdf(file: File): Promise<PdfFile> {
  const name = file.name.slice(-PDF_NAME_MAX);
  const bytes = await pdfBytesOf(file, name);
  const pdf = await openPdf(bytes.slice()).catch((error: unknown) => {
    const problem = error instanceof Error ? PROBLEMS[error.name] : undefined;
    throw new PdfError(problem === undefined ? t('error.noReader') : t(`error.${problem}`, { name }));
  });
  try {
    await checkPages(pdf, name);
    // A file whose labels are damaged can still be shown page by page.
    const steps = await pdf.readSteps().catch(() => undefined);
    const hash = pdfHashOf(bytes);
    await keepPdf(hash, bytes, name);
    const { pageCount } = pdf;
    adoptPdf(hash, pdf);
    return { hash, name, pageCount, ...(steps !== undefined && { steps }) };
  } catch (error) {
    await pdf.close();
    throw error;
  }
}

/** Throws PdfError. */
export async function keepPdf(hash: string, bytes: Uint8Array, name: string): Promise<void> {
  const problem = await storePdf(hash, bytes);
  if (problem !== null) throw new PdfError(t(`error.${problem}`, { name }));
}

async function pdfBytesOf(file: File, name: string): Promise<Uint8Array> {
  const read = async (blob: Blob): Promise<Uint8Array> => {
    try {
      return new Uint8Array(await blob.arrayBuffer());
    } catch {
      throw new PdfError(t('error.unreadable', { name }));
    }
  };
  const start = String.fromCharCode(...(await read(file.slice(0, HEADER_BYTES))));
  if (start === '') throw new PdfError(t('error.empty', { name }));
  if (!start.includes('%PDF-'))
    throw new PdfError(t(PRESENTATION_NAME.test(name) ? 'error.presentation' : 'error.notPdf', { name }));
  if (file.size > PDF_MEGABYTES_MAX * 1024 * 1024)
    throw new PdfError(t('error.tooLarge', { name, max: PDF_MEGABYTES_MAX }));
  return read(file);
}

async function checkPages(pdf: PdfDocument, name: string): Promise<void> {
  const count = pdf.pageCount;
  if (count > PDF_PAGES_MAX) throw new PdfError(t('error.tooManyPages', { name, count, max: PDF_PAGES_MAX }));
  await Promise.all([pdf.rawTextOf(1), pdf.rawTextOf(count)]).catch(() => {
    throw new PdfError(t('error.damaged', { name }));
  });
}
