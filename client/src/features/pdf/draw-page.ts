import type { PdfPage } from '#shared/plans/pdf-pages.ts';
import { PAGE_IMAGE_BYTES_MAX, PAGE_TEXT_MAX } from '#shared/wire/slide-pages.ts';
import { dataUrlOf } from '#client/src/ui/data-url.ts';
import { openStoredPdf } from './open-pdf.ts';

/** `image` is a data URL. */
export type DrawnPage = { readonly image: string; readonly text: string };

/** From the best to the smallest. Safari cannot encode WebP, and returns PNG for it. */
const ENCODINGS = [
  ['image/webp', 0.9],
  ['image/jpeg', 0.85],
  ['image/jpeg', 0.5],
  ['image/jpeg', 0.1],
] as const;

/** Small print stays legible at this size, and a long lecture still fits into an email. */
const FILE_BOX = { width: 1280, height: 960 };
const FILE_QUALITY = 0.75;

/** A page of a PDF in this browser, as the server accepts it. Rejects if it cannot be drawn. */
export async function drawPage(page: PdfPage): Promise<DrawnPage> {
  const { image, text } = await (await openStoredPdf(page.hash)).present(page, encode);
  return { image, text: text.slice(0, PAGE_TEXT_MAX) };
}

/** The same for a saved file, in a smaller picture. Rejects if it cannot be drawn. */
export async function drawPageForFile(page: PdfPage): Promise<DrawnPage & { width: number; height: number }> {
  const { image, text } = await (await openStoredPdf(page.hash)).present(page, encodeForFile);
  return { ...image, text: text.slice(0, PAGE_TEXT_MAX) };
}

async function encodeForFile(
  drawn: HTMLCanvasElement,
): Promise<{ image: string; width: number; height: number }> {
  const scale = Math.min(1, FILE_BOX.width / drawn.width, FILE_BOX.height / drawn.height);
  const [width, height] = [Math.round(drawn.width * scale), Math.round(drawn.height * scale)];
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  try {
    const context = canvas.getContext('2d');
    if (context === null) throw new Error('The browser has no memory for another canvas.');
    context.imageSmoothingQuality = 'high';
    context.drawImage(drawn, 0, 0, width, height);
    for (const type of ['image/webp', 'image/jpeg']) {
      const blob = await blobOf(canvas, type, FILE_QUALITY);
      if (blob?.type === type) return { image: await dataUrlOf(blob), width, height };
    }
    throw new Error('The page’s image cannot be compressed.');
  } finally {
    // Safari frees a canvas late, and limits the memory of all of them.
    canvas.width = 0;
  }
}

function blobOf(canvas: HTMLCanvasElement, type: string, quality: number): Promise<Blob | null> {
  return new Promise((resolve) => canvas.toBlob(resolve, type, quality));
}

async function encode(canvas: HTMLCanvasElement): Promise<string> {
  for (const [type, quality] of ENCODINGS) {
    const blob = await blobOf(canvas, type, quality);
    if (blob !== null && blob.size <= PAGE_IMAGE_BYTES_MAX) return dataUrlOf(blob);
  }
  throw new Error('The page’s image is too large.');
}
