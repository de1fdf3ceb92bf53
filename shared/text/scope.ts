import { builtInLanguages } from '#translations';
import { activeLanguage, ENGLISH, withLanguage, type ActiveLanguage, type TextScope } from './catalogue.ts';
import { matchLanguage } from './match-language.ts';
import type { BuiltInLanguage } from './translations.d.ts';

export type { TextScope };

const loaded = new Map<string, ActiveLanguage>();

/** The language that serves a reader of `tag`: `de` for `de-AT`. Undefined if that is English. */
export function builtInLanguageFor(tag: string | undefined): BuiltInLanguage | undefined {
  if (tag === undefined) return undefined;
  const languages = builtInLanguages();
  const match = matchLanguage(
    [tag],
    languages.map((language) => language.tag),
  );
  return languages.find((language) => language.tag === match);
}

/** Resolves when `inScope` can word text in this language. */
export function loadLanguage(tag: string | undefined): Promise<void> {
  const language = builtInLanguageFor(tag);
  if (language === undefined || loaded.has(language.tag)) return Promise.resolve();
  return language
    .loadMessages()
    .then((translation) => void loaded.set(language.tag, { tag: language.tag, translation }));
}

export function loadedLanguages(): string[] {
  return [...loaded.keys()];
}

/** Runs synchronous `work` in the scope's language. That is English unless it is loaded, or is the page's own. */
export function inScope<T>({ language, names }: TextScope, work: () => T): T {
  const outer = activeLanguage();
  const tag = language === undefined || loaded.has(language) ? language : builtInLanguageFor(language)?.tag;
  const inner = outer.tag === tag ? outer : (loaded.get(tag ?? '') ?? ENGLISH);
  return withLanguage({ ...inner, names }, work);
}
