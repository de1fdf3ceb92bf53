import * as v from 'valibot';
import { tagOfName } from './language-names.ts';
import { LanguageTag } from './language-tag.ts';

const QUOTED_MAX = 40;

/** `pt_BR`, ` FR ` and `zh-hans` become `pt-BR`, `fr` and `zh-Hans`. Null if the text is not a tag. */
export function canonicalTag(text: string): string | null {
  try {
    const tag = new Intl.Locale(text.trim().replaceAll('_', '-')).toString();
    return v.is(LanguageTag, tag) ? tag : null;
  } catch {
    return null;
  }
}

/** Why a text is not a language tag as files must spell it, and what to write instead. Null if it is one. */
export function tagProblem(text: string): string | null {
  if (v.is(LanguageTag, text) && canonicalTag(text) !== null) return null;
  const quoted = JSON.stringify(text.slice(0, QUOTED_MAX));
  const suggestion = suggestTag(text);
  const fix = suggestion === null ? 'Use one such as de, pt-BR or zh-Hans' : `Write ${suggestion}`;
  return `${quoted} is not a language tag: ${causeOf(text)}. ${fix}`;
}

function causeOf(text: string): string {
  if (text.trim() === '') return 'it is empty';
  const isOnlyWords = /^[\p{L}\p{M} ()]+$/u.test(text);
  if (isOnlyWords && tagOfName(text) !== null) return 'it is the name of a language';
  const stray = /[^\dA-Za-z-]/u.exec(text)?.[0];
  if (stray !== undefined)
    return `it contains ${JSON.stringify(stray)}, and a tag has only the letters a to z, digits and hyphens`;
  const [language = '', ...rest] = text.split('-');
  if (language === '' || rest.includes('')) return 'it has a hyphen too many';
  if (!/^[a-z]{2,3}$/.test(language)) return 'it must begin with two or three lower-case letters';
  return `what follows "${language}" is not a script or a region`;
}

function suggestTag(text: string): string | null {
  const parts = text.match(/[\p{L}\p{M}\d]+/gu) ?? [];
  const [first = ''] = parts;
  return (
    tagOfName(parts.join(' ')) ?? canonicalTag(parts.join('-')) ?? tagOfName(first) ?? canonicalTag(first)
  );
}
