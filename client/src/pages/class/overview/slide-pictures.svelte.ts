import { pageKey, type PdfPage } from '#shared/plans/pdf-pages.ts';
import type { SlidePicture } from '#client/src/features/story/saving/saved-slides.ts';
import { drawPageForFile } from '#client/src/features/pdf/draw-page.ts';

/** A page is compressed on another thread, so the next ones can be drawn meanwhile. Each takes about 20 MB until then. */
const PAGES_AT_ONCE = 3;

/** Draws pages of this browser's PDFs for a file, and keeps only the compressed pictures. */
export class SlidePictures {
  /** How many of the pages have been tried. */
  progress = $state(0);
  /** By `pageKey`, and null until all have been tried. A page that cannot be drawn is missing. */
  all: ReadonlyMap<string, SlidePicture> | null = $state.raw(null);

  /** Those of an earlier run, which need not be drawn again. */
  #drawn: ReadonlyMap<string, SlidePicture> = new Map();

  /** For an effect. The returned function cancels. */
  draw(pages: readonly PdfPage[]): () => void {
    const cancel = new AbortController();
    [this.progress, this.all] = [0, null];
    void this.#drawAll(pages, cancel.signal);
    return () => cancel.abort();
  }

  async #drawAll(pages: readonly PdfPage[], signal: AbortSignal): Promise<void> {
    const drawn = new Map(this.#drawn);
    this.#drawn = drawn;
    const waiting = pages.values();
    const drawWaiting = async (): Promise<void> => {
      for (const page of waiting) {
        const picture = drawn.get(pageKey(page)) ?? (await drawPageForFile(page).catch(() => null));
        if (signal.aborted) return;
        if (picture !== null) drawn.set(pageKey(page), picture);
        this.progress++;
      }
    };
    await Promise.all(Array.from({ length: PAGES_AT_ONCE }, drawWaiting));
    if (!signal.aborted) this.all = drawn;
  }
}
