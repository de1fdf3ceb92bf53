/** Below this a picture is allowed to be clipped. Pixels. */
const FONT_MIN = 6;
const STEP = 0.96;

/** Gives an element the largest font size up to `largest` at which none of its children overflows. */
export function fitText(element: HTMLElement, largest: number): void {
  const fits = (part: Element): boolean =>
    part.scrollHeight <= part.clientHeight + 1 && part.scrollWidth <= part.clientWidth + 1;
  for (let size = largest; size >= FONT_MIN; size *= STEP) {
    element.style.fontSize = `${size}px`;
    if ([...element.children].every(fits)) return;
  }
}
