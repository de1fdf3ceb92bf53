export type Size = { readonly width: number; readonly height: number };
export type Box = Size & { readonly x: number; readonly y: number };
/** The measured size of a text, by its key. */
export type Measure = (key: string) => Size;

const GROWTH = { max: 1.5, room: 1.1 };

/** The sizes of the elements with `data-text`, in em of their container. */
export function measureTexts(container: HTMLElement): Measure {
  const em = parseFloat(getComputedStyle(container).fontSize);
  const sizes = new Map(
    [...container.querySelectorAll<HTMLElement>('[data-text]')].map((text) => [
      text.dataset['text'],
      { width: text.offsetWidth / em, height: text.offsetHeight / em },
    ]),
  );
  return (key) => sizes.get(key) ?? { width: 0, height: 0 };
}

/** Text shrinks until it fits, and grows only while that leaves room around it. `fit`: the largest scale that fits. */
export function textScale(fit: number): number {
  return Math.min(fit, GROWTH.max, Math.max(1, fit / GROWTH.room));
}
