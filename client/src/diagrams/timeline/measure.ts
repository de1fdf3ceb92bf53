import type { Measure } from './layout.ts';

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
