import { currentLanguage } from './catalogue.ts';

const STYLES = {
  and: {},
  or: { type: 'disjunction' },
  commas: { style: 'narrow' },
} as const satisfies Record<string, Intl.ListFormatOptions>;

const formatters = new Map<string, Intl.ListFormat>();

/** In the page's language: `A, B, and C`, `A, B, or C` or `A, B, C`. */
export function formatList(items: readonly string[], style: keyof typeof STYLES = 'and'): string {
  const key = `${currentLanguage()} ${style}`;
  const formatter = formatters.get(key) ?? new Intl.ListFormat(currentLanguage(), STYLES[style]);
  formatters.set(key, formatter);
  if (style !== 'commas') return formatter.format(items);
  // In German and Spanish, even the narrow style has a conjunction before the last item.
  return items.join(formatter.formatToParts(['a', 'b', 'c'])[1]?.value);
}
