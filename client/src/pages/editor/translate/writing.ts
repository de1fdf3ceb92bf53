import { writtenForm } from '#shared/text/match-language.ts';

const RIGHT_TO_LEFT_SCRIPTS = /-(?:Adlm|Arab|Hebr|Mand|Nkoo|Rohg|Samr|Syrc|Thaa)$/;

/** The attributes of an element with text in this language. `dir="auto"` would start an empty field at the left. */
export function writingOf(language: string): { readonly lang: string; readonly dir: 'ltr' | 'rtl' } {
  return { lang: language, dir: RIGHT_TO_LEFT_SCRIPTS.test(writtenForm(language)) ? 'rtl' : 'ltr' };
}
