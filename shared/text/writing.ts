import { writtenForm } from './match-language.ts';

/** The attributes of an element with text in one language. Without `lang`, only the direction is known. */
export type Writing = { readonly lang: string | undefined; readonly dir: 'ltr' | 'rtl' };

const RIGHT_TO_LEFT_SCRIPTS = /-(?:Adlm|Arab|Hebr|Mand|Nkoo|Rohg|Samr|Syrc|Thaa)$/;

export function writingOf(language: string): Writing {
  return { lang: language, dir: RIGHT_TO_LEFT_SCRIPTS.test(writtenForm(language)) ? 'rtl' : 'ltr' };
}
