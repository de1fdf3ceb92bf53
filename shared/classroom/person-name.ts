import { asciiDigits } from '#shared/base/digits.ts';

/** Letters that Unicode does not split into a plain letter and an accent, and letters that keyboards interchange. */
const PLAIN_LETTERS = new Map(
  [
    ...['ß ss', 'æ ae', 'œ oe', 'ø o', 'ł l', 'đ d', 'ð d', 'þ th', 'ħ h', 'ı i', 'ə e', 'ς σ'],
    ...['ى ي', 'ی ي', 'ک ك', 'ة ه'],
  ].map((pair) => [pair.charAt(0), pair.slice(2)]),
);
/** How these are typed without the key for them, other than by dropping the accent. */
const DIGRAPHS = new Map(
  ['ä ae', 'ö oe', 'ü ue', 'ø oe', 'å aa', 'đ dj'].map((pair) => [pair.charAt(0), pair.slice(2)]),
);
/** Accents, the optional vowel signs of Hebrew and Arabic, and whatever is invisible. */
const IGNORED = /[\u0300-\u036F]|[\u064B-\u065F]|\u0640|(?=\p{M})\p{sc=Hebrew}|\p{DI}/gu;

/** Scripts in which the parts of a name are written without spaces. */
const UNSPACED = String.raw`\p{sc=Han}\p{sc=Hangul}\p{sc=Hiragana}\p{sc=Katakana}ー\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}`;
const IS_UNSPACED = new RegExp(`^[${UNSPACED}]`, 'u');
const WORD = new RegExp(String.raw`\d+|[${UNSPACED}]+|(?:(?![${UNSPACED}])[\p{L}\p{M}])+`, 'gu');
const SCRIPTS = [/\p{sc=Han}/u, /\p{sc=Hiragana}/u, /\p{sc=Hangul}/u, /\p{sc=Latin}/u];
/** Bounds the work on a cell that holds prose. */
const WORDS_MAX = 8;

/** A word's spellings: `jorg` and `joerg` for Jörg. */
type Word = readonly string[];

/** A name as it is compared: without case, accents or word order, and with or without spaces. */
export class PersonName {
  readonly text: string;
  /** Two names are the same if they share one of these. */
  readonly keys: readonly string[];
  /** Its words, and the pieces of an unspaced word that are long enough to be a given name. */
  readonly parts: ReadonlySet<string>;
  /** A name and its short forms share one of these. */
  readonly initials: readonly string[];
  readonly #words: readonly Word[];
  /** The whole name without spaces, starting from each of its words. */
  readonly #terms: readonly string[];

  constructor(text: string) {
    this.text = text;
    const words = wordsOf(text);
    const spellings = words.flat().filter((word) => !/^\d/.test(word));
    this.keys = [...new Set([words, ...namesByScript(words)].flatMap(keysOf))];
    this.parts = new Set(spellings.flatMap(partsOf));
    this.initials = spellings.flatMap((word) => (IS_UNSPACED.test(word) ? [...word] : word.slice(0, 2)));
    this.#words = words;
    this.#terms = [...new Set(rotationsOf(words).flatMap(joinedSpellings))];
  }

  /** Whether this could be short for `full`, as "Ada E." is for "Example, Ada", and 小明 for 张小明. */
  isShortFor(full: PersonName): boolean {
    const words = / \d+$/.test(this.text) && this.#words.length > 1 ? this.#words.slice(0, -1) : this.#words;
    if (words.every(([word = '']) => /^\d/.test(word)))
      return withoutNumber(this.text) === withoutNumber(full.text);
    return full.#covers(words);
  }

  isSimilarTo(other: PersonName): boolean {
    return this.isShortFor(other) || other.isShortFor(this);
  }

  /** Whether they differ at most in spelling or word order. */
  isSameAs(other: PersonName): boolean {
    return this.text === other.text || this.keys.some((key) => other.keys.includes(key));
  }

  /** Whether each word of `search` occurs in this name, also inside a word. False if `search` has no words. */
  includes(search: PersonName): boolean {
    const occurs = (word: Word): boolean =>
      word.some((spelling) => this.#terms.some((term) => term.includes(spelling)));
    return search.#words.length > 0 && search.#words.every(occurs);
  }

  countSharedParts(other: PersonName): number {
    return [...this.parts].filter((part) => other.parts.has(part)).length;
  }

  /** A word may also continue the one before it, as in "Xiao Ming" for Xiaoming. */
  #covers(words: readonly Word[]): boolean {
    const startsWithPart = (_: Word, last: number): boolean =>
      joinedSpellings(words.slice(0, last + 1)).some((part) => this.#contains(part)) &&
      this.#covers(words.slice(last + 1));
    return words.length === 0 || words.some(startsWithPart);
  }

  #contains(word: string): boolean {
    if (IS_UNSPACED.test(word)) return this.#terms.some((term) => term.includes(word));
    return this.#terms.some((term) => term.startsWith(word));
  }
}

/** Removes the number that the server appends to a name that is taken, as on a student's second device. */
export function withoutNumber(name: string): string {
  return name.replace(/ \d+$/, '');
}

function wordsOf(name: string): Word[] {
  const lower = asciiDigits(name.replace(/['’‘ʼʻ`´׳]/g, '').normalize('NFKC')).toLowerCase();
  const words = lower.replace(IGNORED, '').match(WORD) ?? [];
  return words.slice(0, WORDS_MAX).map((word) => {
    const expanded = word.replace(/[^ -~]/g, (letter) => DIGRAPHS.get(letter) ?? letter);
    return [...new Set([plainSpelling(word), plainSpelling(expanded)])];
  });
}

function plainSpelling(word: string): string {
  return word
    .normalize('NFD')
    .replace(IGNORED, '')
    .normalize('NFC')
    .replace(/[^ -~]/g, (letter) => PLAIN_LETTERS.get(letter) ?? letter)
    .replace(/[\u30A1-\u30F6]/g, (katakana) => String.fromCharCode(katakana.charCodeAt(0) - 0x60));
}

/** A file may give one name in several scripts, such as kanji, kana and Latin letters. */
function namesByScript(words: readonly Word[]): Word[][] {
  const scriptOf = ([word = '']: Word): number => SCRIPTS.findIndex((script) => script.test(word));
  const scripts = [...new Set(words.map(scriptOf))];
  const names = scripts
    .map((script) => words.filter((word) => scriptOf(word) === script))
    .filter(
      ([[first = ''] = [], second]) => second !== undefined || (IS_UNSPACED.test(first) && first.length > 1),
    );
  return names.length > 1 ? names : [];
}

/** A file may repeat a word in several columns. */
function keysOf(words: readonly Word[]): string[] {
  const sorted = combinationsOf(words).map((spelled) => [...new Set(spelled)].sort().join(' '));
  return [...sorted, ...rotationsOf(words).flatMap(joinedSpellings)].filter((key) => key !== '');
}

function partsOf(word: string): string[] {
  if (!IS_UNSPACED.test(word)) return word.length > 1 ? [word] : [];
  const letters = [...word];
  const length = /^[\p{sc=Han}\p{sc=Hangul}]/u.test(word) ? 2 : /^\p{sc=Hiragana}/u.test(word) ? 3 : 4;
  const pieces = letters.slice(length - 1).map((_, start) => letters.slice(start, start + length).join(''));
  return [word, ...pieces];
}

/** The family name comes first or last, but the given names keep their order. */
function rotationsOf(words: readonly Word[]): Word[][] {
  return words.map((_, start) => [...words.slice(start), ...words.slice(0, start)]);
}

function joinedSpellings(words: readonly Word[]): string[] {
  return combinationsOf(words).map((spelled) => spelled.join(''));
}

function combinationsOf(words: readonly Word[]): string[][] {
  return words.reduce<string[][]>(
    (starts, word) => starts.flatMap((start) => word.map((spelling) => [...start, spelling])),
    [[]],
  );
}
