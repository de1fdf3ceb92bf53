import { pageIn, pageKey, type PdfFile, type PdfPage } from '#shared/plans/pdf-pages.ts';
import { slidesIn } from '#shared/plans/slide-steps.ts';
import type { HeldMeeting } from '#shared/wire/class-overview.ts';
import type {
  SavedSlide,
  SavedSlides,
  SlidePicture,
} from '#client/src/features/story/saving/saved-slides.ts';

/** A slide that the wall showed in one entry, with the page of the last step that it reached there. */
export type ShownSlide = {
  readonly entry: number;
  readonly number: number;
  readonly file: PdfFile;
  readonly page: PdfPage;
};

/** In the order of the wall. These are the only pages that a file may have. */
export function shownSlidesOf({ entries }: Pick<HeldMeeting, 'entries'>): ShownSlide[] {
  return entries.flatMap(({ id, pdf }) =>
    pdf === undefined
      ? []
      : slidesIn(pdf).map(({ number, last }) => ({ entry: id, number, file: pdf, page: pageIn(pdf, last) })),
  );
}

/** Each page once. */
export function pagesOf(slides: readonly ShownSlide[]): PdfPage[] {
  return [...new Map(slides.map(({ page }) => [pageKey(page), page])).values()];
}

/** `pictures`: by `pageKey`. An entry with none of its pictures is left out, so the file names it in one line. */
export function savedSlidesOf(
  slides: readonly ShownSlide[],
  pictures: ReadonlyMap<string, SlidePicture>,
): SavedSlides {
  const saved = new Map<number, SavedSlide[]>();
  const seen = new Set<string>();
  for (const { entry, number, page } of slides) {
    const key = pageKey(page);
    const picture = pictures.get(key) ?? null;
    saved.set(entry, [...(saved.get(entry) ?? []), { number, picture, isRepeated: seen.has(key) }]);
    if (picture !== null) seen.add(key);
  }
  return new Map([...saved].filter(([, ofEntry]) => ofEntry.some(({ picture }) => picture !== null)));
}
