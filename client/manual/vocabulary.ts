import SearchableMap from 'minisearch/SearchableMap';
import { americanSpellingOf, isStopWord, termOf } from './terms.ts';

/** In letters. In a shorter word, a wrong letter usually makes another real word. */
const ONE_TYPO_LENGTH = 5;
const TWO_TYPOS_LENGTH = 8;
/** A word may lose an unfinished ending, as in "blocki", but keeps enough letters to be recognised. */
const ENDING_LENGTH_MAX = 3;
const ROOT_LENGTH_MIN = 4;

type Forms = { readonly spelling: string; readonly term: string };

/**
 * The whole words that the search knows. Unfinished and misspelled words are compared with these, because the index
 * has only stems: "installat" is the beginning of "installation", but not of its stem.
 */
export class Vocabulary {
  /** Each word as it is written, and in American spelling. */
  readonly #words = new SearchableMap<true>();
  readonly #terms = new Set<string>();
  readonly #formsByWord = new Map<string, Forms>();
  /** All lines in American spelling, for finding words that stand side by side. A space surrounds every word. */
  #lines = '';

  /** Learns the words of one line, and returns their terms. */
  add(words: readonly string[]): string[] {
    const forms = words.map((word) => this.#formsByWord.get(word) ?? this.#addWord(word));
    this.#lines += ` ${forms.map(({ spelling }) => spelling).join(' ')} \n`;
    return forms.map(({ term }) => term);
  }

  /** Whether it has the word in any form, such as its plural. */
  has(word: string): boolean {
    return this.#terms.has(termOf(word));
  }

  hasExactly(word: string): boolean {
    return this.#words.has(word);
  }

  /** The two neighbouring words that this one joins: "wi" and "fi" for "wifi". */
  partsOf(word: string): readonly string[] | undefined {
    return this.#splitsOf(word).find(([first, second]) => this.#lines.includes(` ${first} ${second} `));
  }

  /** The words that begin with these letters, or else the joined pairs of words that do. */
  completionsOf(beginning: string): (readonly string[])[] {
    const words = this.#wordsBeginningWith(beginning);
    if (words.length > 0) return words.map((word) => [word]);
    return this.#splitsOf(beginning).flatMap(([first, rest]) => {
      const matches = this.#lines.matchAll(new RegExp(` ${first} (${rest}\\S*)`, 'g'));
      return [...new Set(Array.from(matches, ([, second = '']) => second))].map((second) => [first, second]);
    });
  }

  /** The most likely spellings of an unknown word. */
  correctionsOf(word: string): string[] {
    const swaps = swapsOf(word).filter((swapped) => this.#words.has(swapped));
    const candidates = [
      swaps,
      word.length >= ONE_TYPO_LENGTH ? this.#wordsNear(word, 1) : [],
      word.length >= TWO_TYPOS_LENGTH ? this.#wordsNear(word, 2) : [],
      ...rootsOf(word).map((root) => this.#wordsBeginningWith(root)),
    ];
    return candidates.find((words) => words.length > 0) ?? [];
  }

  #addWord(word: string): Forms {
    const forms = { spelling: americanSpellingOf(word), term: termOf(word) };
    this.#formsByWord.set(word, forms);
    this.#words.set(word, true).set(forms.spelling, true);
    this.#terms.add(forms.term);
    return forms;
  }

  /** Every way to divide the letters into a known word and a rest. A single letter is too likely to be a typo. */
  #splitsOf(letters: string): [string, string][] {
    return Array.from({ length: letters.length }, (_, at): [string, string] => [
      americanSpellingOf(letters.slice(0, at)),
      americanSpellingOf(letters.slice(at)),
    ]).filter(([first]) => first.length > 1 && this.#words.has(first));
  }

  #wordsBeginningWith(beginning: string): string[] {
    const spellings = new Set([beginning, americanSpellingOf(beginning)]);
    return [...spellings]
      .flatMap((spelling) => [...this.#words.atPrefix(spelling).keys()])
      .filter((word) => !isStopWord(word));
  }

  /** People rarely mistype the first letter, so a word that has it right is preferred. */
  #wordsNear(word: string, typoCount: number): string[] {
    const near = [...this.#words.fuzzyGet(word, typoCount).keys()];
    const withSameInitial = near.filter((other) => other[0] === word[0]);
    return withSameInitial.length > 0 ? withSameInitial : near;
  }
}

/** The word with each two neighbouring letters exchanged, which MiniSearch would count as two typos. */
function swapsOf(word: string): string[] {
  return Array.from(
    { length: word.length - 1 },
    (_, at) => word.slice(0, at) + word.charAt(at + 1) + word.charAt(at) + word.slice(at + 2),
  );
}

/** The word without its last letters, longest first. */
function rootsOf(word: string): string[] {
  return Array.from({ length: ENDING_LENGTH_MAX }, (_, index) => word.slice(0, -1 - index)).filter(
    (root) => root.length >= ROOT_LENGTH_MIN,
  );
}
