import { SOURCE_LANGUAGE } from '#shared/text/catalogue.ts';
import {
  codesOfLength,
  commonLanguages,
  namedLanguages,
  namesOf,
  tagOfName,
  wordsOfName,
} from '#shared/text/language-names.ts';
import { canonicalTag } from '#shared/text/parse-language.ts';
import { englishName } from '../languages.ts';
import {
  countries,
  countryOfCode,
  hasName,
  languageExists,
  tagOfLocale,
  type Country,
} from './language-codes.ts';
import { t } from './messages.ts';

/** Why a text is not taken as it stands, and the tags that it may mean. */
export type Objection = { readonly message: string; readonly choices: readonly string[] };

const QUOTED_MAX = 40;
/** The world and Latin America, as in `ar-001` and `es-419`. */
const WIDER_REGIONS = ['001', '419'];

/** By the first letter of their three-letter code. */
const rareLanguages = new Map<string, readonly string[]>();

/** The tag of the language that a teacher typed, as a tag or by its name in English, itself or `readersLanguages`. */
export async function findTypedLanguage(
  typed: string,
  readersLanguages: readonly string[],
): Promise<string | Objection> {
  const text = typed.trim();
  if (text === '') return { message: t('noLanguage'), choices: [] };
  const tag = tagOfLocale(text);
  if (tag !== null && languageExists(tag)) return doubtAbout(text, tag) ?? tag;
  const readers = [...new Set(readersLanguages.flatMap((one) => canonicalTag(one) ?? []))];
  const named = tagOfName(text, commonLanguages(), readers);
  if (named !== null) return named;
  const country = countryOfCode(text);
  if (country !== undefined)
    return { message: t('countryCode', { text, country: country.name }), choices: [country.language] };
  await letPageRespond();
  const variant = tagOfName(text, variantsFor(text, readers), readers);
  return variant ?? (await rareLanguage(text, readers)) ?? unknown(text);
}

/** Why an existing language's tag may not be what was meant. */
function doubtAbout(text: string, tag: string): Objection | null {
  const country = countryOfCode(text);
  if (country !== undefined && isMistakenFor(country)) {
    const message = hasName(tag)
      ? t('countryOrLanguage', { text, country: country.name, language: englishName(tag) })
      : t('countryOrRareLanguage', { text, country: country.name });
    return { message, choices: [country.language, tag] };
  }
  if (hasName(tag)) return null;
  const { language } = new Intl.Locale(tag);
  return { message: t('unnamedTag', { text }), choices: hasName(language) ? [language, tag] : [tag] };
}

/**
 * Whether the language with this country's code is less likely to be meant than the country's own. `se` is rarely
 * meant as Northern Sami, but nobody writes `ar` for Argentina's Spanish, or any country's code for English.
 */
function isMistakenFor({ code, language }: Country): boolean {
  const namesake = code.toLowerCase();
  const isNational = countries().some((one) => one.language.split('-')[0] === namesake);
  // `no` is Norway's language under another tag.
  const isOwn = new Intl.Locale(namesake).maximize().region === code;
  return !isNational && !isOwn && language !== SOURCE_LANGUAGE;
}

/** The tags with a script or a region that may have this name, such as "Portuguese (Angola)" or "Flemish". */
function variantsFor(text: string, readers: readonly string[]): string[] {
  const letters = wordsOfName(text).join(' ');
  const isMentioned = (tag: string): boolean =>
    [SOURCE_LANGUAGE, tag, ...readers]
      .flatMap((language) => namesOf(tag, language))
      .some((name) => wordsOfName(name).every((word) => letters.includes(word)));
  const scripts = new Set(commonLanguages().flatMap((tag) => new Intl.Locale(tag).maximize().script ?? []));
  const regions = [...countries().map(({ code }) => code), ...WIDER_REGIONS];

  const languages = commonLanguages().filter((tag) => !tag.includes('-') && isMentioned(tag));
  const withScript = languages.flatMap((tag) => [...scripts].map((script) => `${tag}-${script}`));
  const withRegion = [...languages, ...withScript.filter(isMentioned)].flatMap((tag) =>
    regions.map((region) => `${tag}-${region}`),
  );
  const national = countries().map(({ code, language }) => `${language.replace(/-.*/, '')}-${code}`);
  return [...withScript, ...withRegion, ...national];
}

/** Trying every three-letter code takes about a second, so it comes last, and is done in slices. */
async function rareLanguage(text: string, readers: readonly string[]): Promise<string | null> {
  for (const initial of codesOfLength(1)) {
    await letPageRespond();
    const tags = rareLanguages.get(initial) ?? namedLanguages(codesOfLength(2).map((rest) => initial + rest));
    rareLanguages.set(initial, tags);
    const found = tagOfName(text, tags, readers);
    if (found !== null) return found;
  }
  return null;
}

function letPageRespond(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve));
}

/** Suggests the language of a country that the text names, or those that its words name. */
function unknown(text: string): Objection {
  const words = wordsOfName(text);
  const country = countries().find(({ name }) => wordsOfName(name).join(' ') === words.join(' '));
  const choices = country === undefined ? words.flatMap((word) => tagOfName(word) ?? []) : [country.language];
  return {
    message: t('unknownLanguage', { text: text.slice(0, QUOTED_MAX) }),
    choices: [...new Set(choices)],
  };
}
