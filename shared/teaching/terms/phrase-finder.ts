export type Phrase<Meaning> = { readonly text: string; readonly meaning: Meaning };

/** A use of a phrase, with the text as it was typed there. */
export type Mention<Meaning> = Phrase<Meaning> & { readonly start: number };

/** Chinese has no spaces, so only these characters can make a phrase part of a longer word. */
const WORD_CHARACTER = /[\p{Script=Latin}\p{M}\d\u00ad]/u;
/** The words of a phrase may have any white space between them, or a hyphen. */
const BETWEEN_WORDS = String.raw`[-\u2010\u2011]?[\s\u200b]*`;
const SEPARATORS = /[-\u2010\u2011\s\u200b\u00ad]/g;
/** In lower case, `AP` and `CP` are other words. */
const SHORT_ABBREVIATION = /^[A-Z]{2}$/;

/** A web address, code in backticks, or a run of the characters that names and paths consist of. */
const TOKEN =
  /(?:[A-Za-z]{2,10}:\/\/|www\.)[^\s，。；、！？（）]+|`[^`\n]+`|[\p{Script=Latin}\p{M}\d_.@#$:/\\~+?=&%-]+(?:\(\))?/gu;
/** A token with one of these signs is a name, and its parts are not words. */
const NAME_SIGNS = [
  /:\/\/|^`/, // an address, or code
  /\p{L}\d*\.[\p{L}\d]/u, // Node.js, replica.conf, example.edu
  /[\p{L}\d](?:_+|@|::|\\)[\p{L}\d]/u, // node_id, leader@host, C:\data\node
  /^(?:[~.]+\/|\/.+\/)/, // ./node, /var/cluster
  /^(?:--|[.@#$])\p{L}/u, // --cluster, .history, @leader
  /\(\)$/, // merge()
];

/** Finds phrases where a text uses them as whole words, and not inside an address or a name. */
export class PhraseFinder<Meaning> {
  readonly #phrases: readonly (Phrase<Meaning> & { readonly letters: string })[];

  constructor(phrases: readonly Phrase<Meaning>[]) {
    this.#phrases = phrases.map((phrase) => ({ ...phrase, letters: lettersOf(phrase.text) }));
  }

  /** In order, and without overlaps. */
  find(text: string): Mention<Meaning>[] {
    const prose = withNamesHidden(text);
    const proseLetters = lettersOf(prose);
    const candidates = this.#phrases
      // Compiling the patterns of all phrases would delay a page's first screen.
      .filter(({ letters }) => proseLetters.includes(letters))
      .flatMap(({ text: phrase, meaning }) =>
        Array.from(prose.matchAll(patternOf(phrase)), ({ 0: typed, index }) => ({
          start: index,
          text: typed,
          meaning,
        })),
      )
      .filter(({ start, text: typed }) => !isInWord(prose, start) && !isInWord(prose, start + typed.length))
      // The longest phrase wins, so that "eventual consistency" is not taken for "consistency".
      .sort((a, b) => a.start - b.start || b.text.length - a.text.length);
    const mentions: Mention<Meaning>[] = [];
    let end = 0;
    for (const mention of candidates) {
      if (mention.start < end) continue;
      mentions.push(mention);
      end = mention.start + mention.text.length;
    }
    return mentions;
  }
}

/** What is the same in every spelling that a phrase's pattern accepts. */
function lettersOf(text: string): string {
  return text.normalize('NFD').toUpperCase().replace(SEPARATORS, '');
}

function patternOf(phrase: string): RegExp {
  const words = phrase.split(/[\s-]+/).map((word) => {
    // A line may end at a soft hyphen, and in Chinese after any character.
    const betweenLetters = WORD_CHARACTER.test(word) ? '\u00ad?' : '\\s*';
    return Array.from(word, letterPattern).join(betweenLetters);
  });
  return new RegExp(words.join(BETWEEN_WORDS), SHORT_ABBREVIATION.test(phrase) ? 'g' : 'gi');
}

/** Pasted text may have an accent as a character of its own. */
function letterPattern(letter: string): string {
  const decomposed = letter.normalize('NFD');
  if (decomposed !== letter) return `(?:${letter}|${decomposed})`;
  return letter.replace(/[\\^$.*+?()[\]{}|]/, '\\$&');
}

/** Replaces each name with as many characters that no phrase has, so that positions stay. */
function withNamesHidden(text: string): string {
  return text.replace(TOKEN, (token) =>
    NAME_SIGNS.some((sign) => sign.test(token)) ? '*'.repeat(token.length) : token,
  );
}

function isInWord(text: string, index: number): boolean {
  return WORD_CHARACTER.test(text.charAt(index - 1)) && WORD_CHARACTER.test(text.charAt(index));
}
