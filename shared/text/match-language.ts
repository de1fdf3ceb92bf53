import { SOURCE_LANGUAGE } from './catalogue.ts';

/**
 * The first of a browser's languages that is on offer, or English. Another region will do, but another script will not: a
 * reader of Traditional Chinese does not get Simplified Chinese without asking for it.
 */
export function matchLanguage(preferred: readonly string[], offered: readonly string[]): string {
  const seen = new Set<string>();
  for (const tag of preferred) {
    // Browsers add a bare `zh` after `zh-TW` by themselves.
    if (seen.has(tag)) continue;
    seen.add(tag.replace(/-.*/, ''));
    const match = findLanguage(tag, offered);
    if (match !== undefined) return match;
  }
  return SOURCE_LANGUAGE;
}

/** The language on offer that serves a reader of `tag`, if any. */
export function findLanguage(tag: string, offered: readonly string[]): string | undefined {
  return offered.includes(tag) ? tag : closestTo(tag, offered);
}

/** `zh-SG` becomes `zh-Hans`, and a retired code becomes today's: `iw` becomes `he-Hebr`. */
export function writtenForm(tag: string): string {
  const locale = likelyLocale(tag);
  if (locale === null) return tag;
  // Norwegian is written as Bokmål unless it says otherwise, but `Intl` keeps the two tags apart.
  return `${locale.language === 'nb' ? 'no' : locale.language}-${locale.script ?? ''}`;
}

/** Of several that a reader of `tag` can read, the one for their region: `zh-Hant` before `zh-HK` for `zh-TW`. */
function closestTo(tag: string, offered: readonly string[]): string | undefined {
  const wanted = writtenForm(tag);
  const readable = offered.filter((one) => writtenForm(one) === wanted);
  return readable.find((one) => likelyLocale(one)?.baseName === likelyLocale(tag)?.baseName) ?? readable[0];
}

function likelyLocale(tag: string): Intl.Locale | null {
  try {
    return new Intl.Locale(tag).maximize();
  } catch {
    // Some systems report tags such as `en_US@posix`.
    return null;
  }
}
