import { currentLanguage } from './catalogue.ts';

const STYLES = {
  and: {},
  or: { type: 'disjunction' },
  commas: { style: 'narrow' },
} as const satisfies Record<string, Intl.ListFormatOptions>;

const formatters = new Map<string, Intl.ListFormat>();

const HAN_WORD = /^\p{Script=Han}+$/u;
export const FULL_WIDTH_END = /[。！？：；][”）]?$/;
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

export function hasRightToLeft(text: string): boolean {
  return RIGHT_TO_LEFT.test(text);
}

/** Keeps a right-to-left name from reordering the text around it, as `<bdi>` does in markup. */
export function isolate(name: string): string {
  return hasRightToLeft(name) ? `\u2068${name}\u2069` : name;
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
  if (style !== 'commas') return spaceConjunction(formatter.formatToParts(isolated));
  // In German and Spanish, even the narrow style has a conjunction before the last item.
  return isolated.join(formatter.formatToParts(['a', 'b', 'c'])[1]?.value);
}

/** Chinese puts a space between a character and a Latin letter or digit, which `Intl.ListFormat` leaves out. */
function spaceConjunction(parts: readonly { readonly type: string; readonly value: string }[]): string {
  return parts
    .map(({ type, value }, index) => {
      if (type !== 'literal' || !HAN_WORD.test(value)) return value;
      const before = /[a-z\d]$/i.test(parts[index - 1]?.value ?? '') ? ' ' : '';
      const after = /^[a-z\d]/i.test(parts[index + 1]?.value ?? '') ? ' ' : '';
      return before + value + after;
    })
    .join('');
}

/** Joins the sentences that are there. Full-width punctuation includes its own space, so none is added after it. */
export function joinSentences(...sentences: readonly (string | false | null | undefined)[]): string {
  return sentences
    .filter((sentence): sentence is string => typeof sentence === 'string' && sentence !== '')
    .map((sentence, index, all) =>
      index === 0 || FULL_WIDTH_END.test(all[index - 1] ?? '') ? sentence : ` ${sentence}`,
    )
    .join('');
}
