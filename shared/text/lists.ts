import { currentLanguage } from './catalogue.ts';

const STYLES = {
  and: {},
  or: { type: 'disjunction' },
  commas: { style: 'narrow' },
} as const satisfies Record<string, Intl.ListFormatOptions>;

const formatters = new Map<string, Intl.ListFormat>();

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/** Keeps a right-to-left name from reordering the text around it, as `<bdi>` does in markup. */
export function isolate(name: string): string {
  return RIGHT_TO_LEFT.test(name) ? `\u2068${name}\u2069` : name;
}

export function hasIsolates(text: string): boolean {
  return text.includes('\u2068');
}

/** In the page's language: `A, B, and C`, `A, B, or C` or `A, B, C`. */
export function formatList(items: readonly string[], style: keyof typeof STYLES = 'and'): string {
  const key = `${currentLanguage()} ${style}`;
  const formatter = formatters.get(key) ?? new Intl.ListFormat(currentLanguage(), STYLES[style]);
  formatters.set(key, formatter);
  const isolated = items.map(isolate);
  if (style !== 'commas') return formatter.format(isolated);
  // In German and Spanish, even the narrow style has a conjunction before the last item.
  return isolated.join(formatter.formatToParts(['a', 'b', 'c'])[1]?.value);
}
