import { expect, test } from 'vitest';
import { pagesOf, savedSlidesOf, shownSlidesOf } from '#client/src/pages/class/overview/shown-slides.ts';
import { pageKey } from '#shared/plans/pdf-pages.ts';

// Slide 2 has the pages 2 to 4.
const FILE = {
  hash: 'a'.repeat(32),
  name: 'deck.pdf',
  pageCount: 7,
  half: 'left',
  steps: [1, 3, 1, 1, 1],
} as const;
const entry = (id: number, first: number, last: number) => ({
  id,
  pdf: { ...FILE, steps: [...FILE.steps], first, last },
});
const SHOWN = shownSlidesOf({
  entries: [entry(1, 1, 3), { id: 2 }, entry(3, 4, 5), entry(4, 1, 1), entry(5, 7, 7)],
});
const PICTURE = { image: 'data:,', width: 4, height: 3, text: '' };

test('a slide has the last step that its entry reached, and each page is drawn once, without its notes', () => {
  expect(SHOWN.map(({ entry: id, number, page }) => `${id}: slide ${number}, page ${page.number}`)).toEqual([
    '1: slide 1, page 1',
    '1: slide 2, page 3',
    '3: slide 2, page 4',
    '3: slide 3, page 5',
    '4: slide 1, page 1',
    '5: slide 5, page 7',
  ]);
  expect(pagesOf(SHOWN)).toEqual(
    [1, 3, 4, 5, 7].map((number) => ({ hash: FILE.hash, number, half: 'left' })),
  );
});

test('a file knows which slides it has further up, and which could not be drawn', () => {
  const drawn = pagesOf(SHOWN).filter(({ number }) => number < 5);
  const saved = savedSlidesOf(SHOWN, new Map(drawn.map((page) => [pageKey(page), PICTURE])));
  expect([...saved.keys()]).toEqual([1, 3, 4]);
  expect(saved.get(3)).toEqual([
    { number: 2, picture: PICTURE, isRepeated: false },
    { number: 3, picture: null, isRepeated: false },
  ]);
  expect(saved.get(4)).toEqual([{ number: 1, picture: PICTURE, isRepeated: true }]);
});
