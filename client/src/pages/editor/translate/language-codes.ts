import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import { codesOfLength, commonLanguages, namesOf } from '#shared/text/language-names.ts';
import { writtenForm } from '#shared/text/match-language.ts';
import { canonicalTag } from '#shared/text/parse-language.ts';

/** `language`: the one that most people there write in. */
export type Country = { readonly code: string; readonly name: string; readonly language: string };

const SCRIPT_OF_MODIFIER = new Map([
  ['arabic', 'Arab'],
  ['cyrillic', 'Cyrl'],
  ['cyrl', 'Cyrl'],
  ['devanagari', 'Deva'],
  ['hans', 'Hans'],
  ['hant', 'Hant'],
  ['ijekavianlatin', 'Latn'],
  ['iqtelif', 'Latn'],
  ['latin', 'Latn'],
  ['latn', 'Latn'],
]);

let known: readonly Country[] | undefined;

/** The tag for a tag or a gettext locale: `sr_RS.UTF-8@latin` becomes `sr-Latn-RS`. Null for any other text. */
export function tagOfLocale(text: string): string | null {
  const [, locale = '', modifier = ''] = /^([\w-]+)(?:\.[\w-]+)?(?:@(\w+))?$/.exec(text.trim()) ?? [];
  const tag = canonicalTag(locale);
  const script = SCRIPT_OF_MODIFIER.get(modifier.toLowerCase());
  return tag === null || script === undefined
    ? tag
    : canonicalTag(new Intl.Locale(tag, { script }).toString());
}

export function hasName(tag: string): boolean {
  return namesOf(tag, SOURCE_LANGUAGE).length > 0;
}

/** False for a well-formed tag such as `jp`. Chrome has no name for many languages, but still knows their script. */
export function languageExists(tag: string): boolean {
  const code = tag.replace(/-.*/, '');
  const { language, script } = new Intl.Locale(code).maximize();
  return hasName(code) || (language === code && script !== undefined);
}

/** The country of `jp` or `jp-JP`. */
export function countryOfCode(text: string): Country | undefined {
  const wanted = /^([A-Z]{2})(?:[-_]\1)?$/.exec(text.toUpperCase())?.[1];
  return countries().find(({ code }) => code === wanted);
}

/** `ja` for `jp`, which a file may have although no such language exists. Any other tag stays. */
export function intendedLanguage(tag: string): string {
  const country = countryOfCode(tag);
  return country === undefined || languageExists(tag) ? tag : country.language;
}

/** Two spellings of one translation, such as `no` and `nb`, or `zh-TW` and `zh-Hant`. `pt` and `pt-BR` are two. */
export function isSameLanguage(first: string, second: string): boolean {
  if (writtenForm(first) !== writtenForm(second)) return false;
  const [a, b] = [new Intl.Locale(first), new Intl.Locale(second)];
  const namesScript = a.script !== undefined || b.script !== undefined;
  return a.region === b.region || (namesScript && a.maximize().region === b.maximize().region);
}

export function countries(): readonly Country[] {
  const names = new Intl.DisplayNames(SOURCE_LANGUAGE, { type: 'region', fallback: 'none' });
  known ??= codesOfLength(2).flatMap((letters) => {
    const code = letters.toUpperCase();
    const name = names.of(code);
    if (name === undefined) return [];
    const { language, script = '', region } = new Intl.Locale(`und-${code}`).maximize();
    // Retired codes and the code for an unknown region are replaced with another.
    if (region !== code) return [];
    const variant = [`${language}-${script}`, `${language}-${code}`].find((tag) =>
      commonLanguages().includes(tag),
    );
    return [{ code, name, language: variant ?? language }];
  });
  return known;
}
