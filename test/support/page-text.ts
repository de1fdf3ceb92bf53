import type { Page } from 'playwright-core';

type PageText = {
  readonly language: string;
  /** Visible text, accessible names and the title. */
  readonly texts: string[];
  /** Text that leaves the screen, its button or a box that clips it, and the page itself if it scrolls sideways. */
  readonly overflow: string[];
};

const ADDRESSES_AND_CODES = /\S*(?::\/\/|\/j\b)\S*|\b[\dA-Z]{3}[- ]?[\dA-Z]{3}\b/g;

export const escapeRegExp = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** Leaves out the text inside `translate="no"`, and inside elements that match the selector `exempt`. */
export function readPageText(page: Page, exempt: string): Promise<PageText> {
  return page.evaluate(collectText, exempt);
}

/** Removes addresses, class codes and these names. */
export function withoutNames(text: string, names: readonly string[]): string {
  const longestFirst = names.toSorted((a, b) => b.length - a.length).map(escapeRegExp);
  const pattern = new RegExp(
    `(?<!\\p{Script=Latin})(?:${longestFirst.join('|')})(?!\\p{Script=Latin})`,
    'gu',
  );
  return text.replace(ADDRESSES_AND_CODES, ' ').replace(pattern, ' ');
}

/** Runs in the page. */
function collectText(exempt: string): PageText {
  const root = document.documentElement;
  const texts = [document.title];
  const overflow = root.scrollWidth > root.clientWidth ? [`the page is ${root.scrollWidth} px wide`] : [];
  const isShown = (element: Element): boolean =>
    element instanceof HTMLOptionElement || getComputedStyle(element).display === 'contents'
      ? isShown(element.parentElement)
      : element.checkVisibility({ visibilityProperty: true });
  const isExempt = (element: Element) =>
    element.closest('[translate]')?.getAttribute('translate') === 'no' ||
    (element.closest(`[lang], ${exempt}`)?.matches(exempt) ?? false);

  function overflows(node: Node): boolean {
    const range = document.createRange();
    range.selectNodeContents(node);
    const text = range.getBoundingClientRect();
    const leaves = (left: number, right: number) => text.left < left - 1 || text.right > right + 1;
    if (text.width === 0) return false;
    let isOutside = leaves(0, root.clientWidth);
    for (let box = node.parentElement; box !== document.body; box = box.parentElement) {
      const { overflowX, textOverflow, display, position } = getComputedStyle(box);
      const { left, right, width } = box.getBoundingClientRect();
      // Text for screen readers only, and text that is shortened on purpose.
      if ((width <= 1 && overflowX !== 'visible') || textOverflow === 'ellipsis') return false;
      const confines = display !== 'contents' && (overflowX !== 'visible' || box.matches('button'));
      isOutside ||= confines && leaves(left, right);
      // A dialog is not clipped by the elements around it.
      if (position === 'fixed') break;
    }
    return isOutside;
  }

  for (const element of document.body.querySelectorAll('*')) {
    if (element.matches('script, style') || !isShown(element)) continue;
    const ownText = [...element.childNodes].filter((node) => node instanceof Text && node.data.trim() !== '');
    overflow.push(...ownText.filter(overflows).map((node) => node.textContent.trim()));
    if (isExempt(element)) continue;
    texts.push(...ownText.map((node) => node.textContent.trim()));
    for (const name of ['aria-label', 'aria-description', 'aria-valuetext', 'alt', 'title', 'placeholder'])
      texts.push(element.getAttribute(name) ?? '');
  }
  return { language: root.lang, texts, overflow };
}
