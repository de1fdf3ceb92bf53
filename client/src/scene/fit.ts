/** Below this a picture is allowed to be clipped. Pixels. */
const FONT_MIN = 6;
const STEP = 0.96;

/** Gives `content` the largest font size up to `largest` at which it fits into `box`. Everything in it is sized in em. */
export function fitInto(box: HTMLElement, content: HTMLElement, largest: number): void {
  for (let size = largest; size >= FONT_MIN; size *= STEP) {
    content.style.fontSize = `${size}px`;
    if (content.offsetHeight <= box.clientHeight && content.scrollWidth <= box.clientWidth + 1) return;
  }
}
