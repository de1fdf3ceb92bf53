import type { Attachment } from 'svelte/attachments';

const SCALE_MIN = 0.25;
const SEARCH_STEPS = 7;
const RESOLUTION = (1 - SCALE_MIN) / 2 ** SEARCH_STEPS;

/**
 * Keeps an element's content inside its box by setting `--fit`, a factor of at most 1. The element needs a limited
 * height and a font size that is multiplied by `--fit`.
 */
export const fitText: Attachment<HTMLElement> = (element) => {
  let frame = 0;
  const refit = (): void => fit(element);
  // Changing a size from inside a ResizeObserver is reported as an error, so this waits for the next frame.
  const refitSoon = (): void => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(refit);
  };
  const sizes = new ResizeObserver(refitSoon);
  const texts = new MutationObserver(refit);
  // Test DOMs have no font set.
  const { fonts } = document as Partial<Document>;
  sizes.observe(element);
  texts.observe(element, { childList: true, characterData: true, subtree: true });
  fonts?.addEventListener('loadingdone', refit);
  refit();
  return () => {
    cancelAnimationFrame(frame);
    sizes.disconnect();
    texts.disconnect();
    fonts?.removeEventListener('loadingdone', refit);
  };
};

function fit(element: HTMLElement): void {
  const fitsAt = (scale: number): boolean => {
    element.style.setProperty('--fit', String(scale));
    // Both sizes are rounded to whole pixels.
    return element.scrollHeight <= element.clientHeight + 1 && element.scrollWidth <= element.clientWidth + 1;
  };
  // Each try costs a layout, and a counter that ticks rarely needs another size.
  const last = Number(element.style.getPropertyValue('--fit') || 1);
  if (fitsAt(1) || (last < 1 && !fitsAt(last + RESOLUTION) && fitsAt(last))) return;
  let [low, high] = [SCALE_MIN, 1];
  for (let step = 0; step < SEARCH_STEPS; step++) {
    const middle = (low + high) / 2;
    if (fitsAt(middle)) low = middle;
    else high = middle;
  }
  fitsAt(low);
}
