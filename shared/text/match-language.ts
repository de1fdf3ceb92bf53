import { SOURCE_LANGUAGE } from './catalogue.ts';

/**
 * The first of a browser's languages that is on offer, or English. The region is ignored, but the script is not: a
 * reader of Traditional Chinese does not get Simplified Chinese without asking for it.
 */
export function matchLanguage(preferred: readonly string[], offered: readonly string[]): string {
  const seen = new Set<string>();
  for (const tag of preferred) {
    // Browsers add a bare `zh` after `zh-TW` by themselves.
    if (seen.has(tag)) continue;
    seen.add(tag.replace(/-.*/, ''));
    const match = offered.includes(tag) ? tag : offered.find((one) => writtenForm(one) === writtenForm(tag));
    if (match !== undefined) return match;
  }
  return SOURCE_LANGUAGE;
}

/** `zh-SG` becomes `zh-Hans`. */
export function writtenForm(tag: string): string {
  try {
    const { language, script = '' } = new Intl.Locale(tag).maximize();
    return `${language}-${script}`;
  } catch {
    // Some systems report tags such as `en_US@posix`.
    return tag;
  }
}
