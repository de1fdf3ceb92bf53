import type { WordField } from './word-field.ts';

/** The wall splits a text at its sentences and joins some of them, so only this much of a piece is looked for. */
const COMPARED_CHARACTERS = 24;
/** A shorter piece, such as a node's name or a count, must be the whole of a field. */
const PIECE_CHARACTERS_MIN = 4;

/** The piece of text under the pointer, or else the first one in the element that was clicked. */
export function clickedText({ target, clientX: x, clientY: y }: MouseEvent): string {
  if (!(target instanceof Element)) return '';
  const pieces = [...target.childNodes].filter((node) => node instanceof Text && node.data.trim() !== '');
  const hit = pieces.find((piece) => {
    const range = document.createRange();
    range.selectNodeContents(piece);
    return [...range.getClientRects()].some(
      (box) => x >= box.left && x <= box.right && y >= box.top && y <= box.bottom,
    );
  });
  return (hit ?? pieces[0])?.textContent ?? '';
}

/** The field in which a piece of a slide's text was written. */
export function fieldShowing(fields: readonly WordField[], shown: string): WordField | undefined {
  const piece = normalized(shown);
  if (piece === '') return undefined;
  const texts = fields.map((field) => ({ field, text: normalized(field.value ?? field.placeholder ?? '') }));
  const whole = texts.find(({ text }) => text === piece);
  if (whole !== undefined || piece.length < PIECE_CHARACTERS_MIN) return whole?.field;
  const onSlide = texts.filter(
    ({ field, text }) => text !== '' && field.group !== 'teacher' && field.group !== 'faq',
  );
  const containing = onSlide.find(({ text }) => text.includes(piece.slice(0, COMPARED_CHARACTERS)));
  const contained = onSlide
    .filter(({ text }) => piece.includes(text))
    .sort((a, b) => b.text.length - a.text.length);
  return (containing ?? contained[0])?.field;
}

function normalized(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}
