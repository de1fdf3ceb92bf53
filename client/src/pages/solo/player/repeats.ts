/** Long enough that a match is a phrase, and not just a common word. Characters. */
const PHRASE_LENGTH = 10;
const REPEATED_SHARE = 0.6;

/** Whether most of a sentence's phrases occur in a text, so that a reader of both would read the same thing twice. */
export function isRepeatedIn(sentence: string, text: string): boolean {
  const count = Math.max(1, sentence.length - PHRASE_LENGTH + 1);
  const phrases = Array.from({ length: count }, (_, start) => sentence.slice(start, start + PHRASE_LENGTH));
  return phrases.filter((phrase) => text.includes(phrase)).length >= REPEATED_SHARE * count;
}
