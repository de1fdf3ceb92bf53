import type { Scene } from '../../../../../shared/scene/model.ts';

/** The room that a picture wants, in em. It depends on little, so that the text keeps its size from slide to slide. */
const ROOM = {
  full: { card: 8.8, width: 44, height: 13.5 },
  /** For cards with a few short lines, and usually no requests below them. */
  compact: { card: 6.6, width: 34, height: 9 },
  small: { card: 8, width: 23, height: 10 },
};
/** Below this a picture is allowed to be clipped. Pixels. */
const FONT_MIN = 6;
const STEP = 0.96;

export function largestFont(
  box: { width: number; height: number },
  { groups }: Scene,
  size: keyof typeof ROOM,
): number {
  const room = ROOM[size];
  const cards = groups.flatMap(({ nodes }) => nodes).length;
  return Math.min(box.width / Math.min(room.width, cards * room.card), box.height / room.height);
}

/** Gives an element the largest font size up to `largest` at which none of its children overflows. */
export function fitText(element: HTMLElement, largest: number): void {
  const fits = (part: Element): boolean =>
    part.scrollHeight <= part.clientHeight + 1 && part.scrollWidth <= part.clientWidth + 1;
  for (let size = largest; size >= FONT_MIN; size *= STEP) {
    element.style.fontSize = `${size}px`;
    if ([...element.children].every(fits)) return;
  }
}
