import type { Page } from 'playwright-core';
import { expect } from 'vitest';
import { PSEUDO_LANGUAGE } from '#scripts/support/messages/pseudo-language.ts';

export type PseudoLanguageReport = {
  /** Visible text, accessible names and the title, where they contain a word that came from no catalogue. */
  readonly unmarked: string[];
  /** Text that leaves the screen, its button or a box that clips it, and the page itself if it scrolls sideways. */
  readonly overflow: string[];
};

/** The product, a unit symbol, and the words that `Intl.ListFormat` adds. */
const UNTRANSLATED = ['Quorum Call', 'min', 'and', 'or'];
const ADDRESSES_AND_CODES = /\S*(?::\/\/|\/j\b)\S*|\b[\dA-Z]{3}[- ]?[\dA-Z]{3}\b/g;

const escape = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** `/console/K7M2QD#secret` becomes `/console/K7M2QD?lang=en-XA#secret`. */
export function inPseudoLanguage(address: string): string {
  const url = new URL(address, 'http://localhost');
  url.searchParams.set('lang', PSEUDO_LANGUAGE);
  return url.pathname + url.search + url.hash;
}

/** Matches this English text in the pseudo-language, for locators: `getByRole('button', { name: pseudo('Join') })`. */
export function pseudo(english: string, { exact = false } = {}): RegExp {
  const accented = { a: 'á', e: 'é', i: 'í', o: 'ó', u: 'ú', y: 'ý' };
  const letters = [...english].map((letter) => {
    const accent = accented[letter.toLowerCase()];
    return accent === undefined ? escape(letter) : `[${letter}${accent}]+`;
  });
  // A message that is an argument of another has brackets of its own.
  const pattern = letters.join('[[\\]]*');
  return new RegExp(exact ? `^\\[+${pattern}\\]+$` : pattern, 'i');
}

/**
 * The pseudo-language accents every vowel, so a word with a plain vowel came from no catalogue. Text inside
 * `translate="no"` or `lang="en"` is exempt, and so are `names`: whatever people typed, and names of systems.
 */
export async function inspectPseudoLanguage(
  page: Page,
  names: readonly string[] = [],
): Promise<PseudoLanguageReport> {
  const { language, texts, overflow } = await page.evaluate(collectText);
  if (language !== PSEUDO_LANGUAGE) throw new Error(`the page's language is ${language}: ${page.url()}`);
  const exempt = [...names, ...UNTRANSLATED].sort((a, b) => b.length - a.length).map(escape);
  const exemptPattern = new RegExp(`(?<!\\p{L})(?:${exempt.join('|')})(?!\\p{L})`, 'gu');
  const isUnmarked = (text: string) =>
    (
      text
        .replace(ADDRESSES_AND_CODES, ' ')
        .replace(exemptPattern, ' ')
        .match(/\p{L}{2,}/gu) ?? []
    ).some((word) => /[aeiouy]/i.test(word));
  return { unmarked: [...new Set(texts.filter(isUnmarked))], overflow: [...new Set(overflow)] };
}

/** Soft, so that one run lists the problems of every screen. */
export async function expectTranslatable(
  page: Page,
  screen: string,
  names: readonly string[] = [],
): Promise<void> {
  expect.soft(await inspectPseudoLanguage(page, names), screen).toEqual({ unmarked: [], overflow: [] });
}

/** Runs in the page. */
function collectText(): { language: string; texts: string[]; overflow: string[] } {
  const root = document.documentElement;
  const texts = [document.title];
  const overflow = root.scrollWidth > root.clientWidth ? [`the page is ${root.scrollWidth} px wide`] : [];
  const isShown = (element: Element): boolean =>
    element instanceof HTMLOptionElement || getComputedStyle(element).display === 'contents'
      ? isShown(element.parentElement)
      : element.checkVisibility({ visibilityProperty: true });
  const isExempt = (element: Element) =>
    element.closest('[translate]')?.getAttribute('translate') === 'no' ||
    element.closest('[lang]')?.getAttribute('lang') === 'en';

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
