import { SOURCE_LANGUAGE } from './catalogue.ts';

const LETTERS = [...'abcdefghijklmnopqrstuvwxyz'];
const COMMON_LONGER_TAGS = ['zh-Hans', 'zh-Hant', 'pt-BR', 'pt-PT', 'es-419', 'yue', 'ckb'];

/** Usual names that `Intl` does not have. */
const OTHER_NAMES: Readonly<Record<string, readonly string[]>> = {
  bn: ['Bengali'],
  ckb: ['Sorani'],
  es: ['Castilian', 'castellano'],
  fa: ['Farsi'],
  fil: ['Tagalog'],
  hi: ['हिंदी'],
  id: ['Bahasa Indonesia'],
  ms: ['Bahasa Melayu', 'Bahasa Malaysia'],
  nb: ['Bokmål'],
  nn: ['Nynorsk'],
  or: ['Oriya'],
  pa: ['Panjabi'],
  si: ['Sinhalese'],
  sl: ['Slovene'],
  zh: ['Mandarin', 'Mandarin Chinese', 'Putonghua'],
  'zh-Hans': ['普通话', '汉语'],
  'zh-Hant': ['國語', '正體中文'],
};

/** These call `en-GB` "British English", "English (United Kingdom)" and "UK English". */
const NAME_STYLES = [{}, { languageDisplay: 'standard' }, { style: 'short' }] as const;

const formats = new Map<string, readonly Intl.DisplayNames[]>();
let common: readonly string[] | undefined;

/** Every string of so many letters from a to z. `Intl` names languages and regions, but cannot list them. */
export function codesOfLength(length: number): string[] {
  return length === 0
    ? ['']
    : codesOfLength(length - 1).flatMap((start) => LETTERS.map((end) => start + end));
}

/** The standard tags of those codes for which the platform has a name. Browsers know fewer than Node.js does. */
export function namedLanguages(codes: readonly string[]): string[] {
  const [english] = formatsOf(SOURCE_LANGUAGE);
  const named = codes.filter((code) => english?.of(code) !== undefined);
  return [...new Set(named.map((code) => new Intl.Locale(code).toString()))];
}

/** The languages that have a two-letter code, and a few more that are widely taught in. */
export function commonLanguages(): readonly string[] {
  return (common ??= namedLanguages([...codesOfLength(2), ...COMMON_LONGER_TAGS]));
}

/** The words of a name, in an order and a spelling that ignore case, accents and punctuation. */
export function wordsOfName(name: string): string[] {
  const plain = name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[\u0300-\u036F'‘’ʻʼ]/g, '');
  return [...(plain.match(/[\p{L}\p{M}\d]+/gu) ?? [])].sort();
}

/** What the platform calls a language in `inLanguage`. */
export function namesOf(tag: string, inLanguage: string): string[] {
  return formatsOf(inLanguage).flatMap((format) => format.of(tag) ?? []);
}

/** The first of `tags` that has this name in English, or else in itself, or else in one of `otherLanguages`. */
export function tagOfName(
  name: string,
  tags: readonly string[] = commonLanguages(),
  otherLanguages: readonly string[] = [],
): string | null {
  const wanted = wordsOfName(name).join(' ');
  const sources = [
    (tag: string) => [...namesOf(tag, SOURCE_LANGUAGE), ...(OTHER_NAMES[tag] ?? [])],
    (tag: string) => namesOf(tag, tag),
    ...otherLanguages.map((language) => (tag: string) => namesOf(tag, language)),
  ];
  for (const source of sources) {
    const found = tags.find((tag) => source(tag).some((one) => wordsOfName(one).join(' ') === wanted));
    if (found !== undefined) return found;
  }
  return null;
}

function formatsOf(language: string): readonly Intl.DisplayNames[] {
  const known =
    formats.get(language) ??
    NAME_STYLES.map(
      (style) =>
        new Intl.DisplayNames([language, SOURCE_LANGUAGE], { type: 'language', fallback: 'none', ...style }),
    );
  formats.set(language, known);
  return known;
}
