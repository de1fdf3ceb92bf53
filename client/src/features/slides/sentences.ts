/** A full stop, question mark or exclamation mark, with any closing quotes. Chinese and Japanese need no space after it. */
const SENTENCE_END = /[.?!][”’"')»]*\s+|[。？！][”」）]*\s*/gu;
/** A full stop that ends no sentence: after an abbreviation, a lower-case initial or a list's first number. */
const ABBREVIATION =
  /(?:(?:^|[\s(.])(?:\p{Ll}|z\. ?B|vs|cf|etc|approx|bzw|ca|ej|[DM]rs?|Ms|Prof|Fig)|^\d+)\.\s+$/u;

/** The sentences of a text, each with the space that follows it. A quotation or bracket stays in one piece. */
export function sentencesOf(text: string): string[] {
  const sentences: string[] = [];
  let start = 0;
  for (const match of text.matchAll(SENTENCE_END)) {
    const end = match.index + match[0].length;
    const sentence = text.slice(start, end);
    if (ABBREVIATION.test(sentence) || hasOpenBracket(sentence)) continue;
    sentences.push(sentence);
    start = end;
  }
  return start < text.length ? [...sentences, text.slice(start)] : sentences;
}

function hasOpenBracket(text: string): boolean {
  const last = (mark: string): number => text.lastIndexOf(mark);
  // In German, “ closes a quotation.
  const isQuoting = text.includes('„') ? last('„') > last('“') : last('“') > last('”');
  const guillemets = text.match(/[«»]/g)?.length ?? 0;
  return isQuoting || guillemets % 2 === 1 || last('(') > last(')') || last('（') > last('）');
}
