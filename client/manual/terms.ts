import { stemmer } from 'stemmer';

const SEPARATOR = /[^\p{L}\p{N}]/u;

/** Words that say nothing about the subject of a question. `s` and `t` follow an apostrophe. */
const STOP_WORDS =
  /^(?:a|an|and|are|at|be|by|can|do|does|for|from|how|i|in|is|it|me|my|of|on|or|s|t|that|the|to|what|when|where|why|with)$/;

export function wordsOf(text: string): string[] {
  return text.split(SEPARATOR).filter((word) => word !== '');
}

/** The words and each character between them, which together are the text again. */
export function piecesOf(text: string): string[] {
  return text.split(new RegExp(`(${SEPARATOR.source})`, 'u')).filter((piece) => piece !== '');
}

/** The form in which a word is indexed and looked up; null for one that is ignored. */
export function termOf(word: string): string | null {
  const lowercase = word.toLowerCase();
  return STOP_WORDS.test(lowercase) ? null : stemmer(lowercase);
}
