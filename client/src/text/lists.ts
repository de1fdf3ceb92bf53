import { LOCALE } from './format.ts';

const withAnd = new Intl.ListFormat(LOCALE);
const withCommas = new Intl.ListFormat(LOCALE, { style: 'narrow' });

/** `A, B, and C`. */
export function formatList(items: readonly string[]): string {
  return withAnd.format(items);
}

/** `A, B, C`. */
export function formatCommaList(items: readonly string[]): string {
  return withCommas.format(items);
}
