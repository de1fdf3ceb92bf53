import { SYNONYMS } from './synonyms.ts';
import { isStopWord, termOf, wordsOf } from './terms.ts';
import type { Vocabulary } from './vocabulary.ts';

/** One thing that a part of the query may mean: terms that must stand side by side, and how likely that is. */
export type Reading = { readonly terms: readonly string[]; readonly weight: number };

/** A word or fixed phrase of the query, as its readings. A section is scored by the one that suits it best. */
export type Concept = readonly Reading[];

const WEIGHTS = { asTyped: 1, synonym: 0.8, correction: 0.7, completion: 0.9, completionOfWholeWord: 0.3 };

/** These bound the work for one keystroke. */
const QUERY_WORDS_MAX = 24;
const COMPLETIONS_MAX = 40;
const PHRASE_WORDS_MAX = 3;

/** The manual's words for a reader's word or phrase, by the latter's terms. */
const synonymsByKey = new Map<string, string[][]>();
for (const [typed, meant] of SYNONYMS) {
  for (const key of new Set(phrasesOf(typed).map(keyOf))) {
    synonymsByKey.set(key, [...(synonymsByKey.get(key) ?? []), ...phrasesOf(meant)]);
  }
}

/** The vocabulary needs these too, so that they are completed and corrected like the manual's own words. */
export const READERS_PHRASES: readonly (readonly string[])[] = SYNONYMS.flatMap(([typed]) =>
  phrasesOf(typed),
);

export function conceptsOf(query: string, vocabulary: Vocabulary): Concept[] {
  const words = wordsOf(query).slice(0, QUERY_WORDS_MAX);
  const isStillTyping = /[\p{L}\p{N}]$/u.test(query);
  const concepts: Concept[] = [];
  for (let start = 0; start < words.length;) {
    const phrase = phraseAt(words.slice(start, start + PHRASE_WORDS_MAX), vocabulary);
    start += phrase.length;
    const [word = ''] = phrase;
    const isUnfinished = isStillTyping && start === words.length;
    if (phrase.length > 1) concepts.push(readingsOfPhrase(phrase));
    else if (!isStopWord(word)) concepts.push(readingsOfWord(word, isUnfinished, vocabulary));
    // On its own, "can" is more likely the beginning of "Canvas".
    else if (isUnfinished && words.length === 1)
      concepts.push(completionsOf(word, WEIGHTS.completion, vocabulary));
  }
  return concepts.map(withoutDuplicates).filter((readings) => readings.length > 0);
}

/** The first word, with those after it if they have synonyms together ("log in") or are one word ("home work"). */
function phraseAt(words: readonly string[], vocabulary: Vocabulary): readonly string[] {
  for (let length = words.length; length > 1; length--) {
    const phrase = words.slice(0, length);
    const isOneWord = !isStopWord(phrase[0] ?? '') && vocabulary.hasExactly(phrase.join(''));
    if (isOneWord || synonymsByKey.has(keyOf(phrase))) return phrase;
  }
  return words.slice(0, 1);
}

function readingsOfPhrase(phrase: readonly string[]): Reading[] {
  return [phrase, [phrase.join('')]].flatMap((words) => withSynonyms(words, WEIGHTS.asTyped));
}

function readingsOfWord(word: string, isUnfinished: boolean, vocabulary: Vocabulary): Reading[] {
  const spellings = [vocabulary.has(word) ? [word] : undefined, vocabulary.partsOf(word)];
  const asTyped = spellings.flatMap((words) => (words ? withSynonyms(words, WEIGHTS.asTyped) : []));
  if (asTyped.length > 0) {
    return isUnfinished
      ? [...asTyped, ...completionsOf(word, WEIGHTS.completionOfWholeWord, vocabulary)]
      : asTyped;
  }
  return [
    ...completionsOf(word, WEIGHTS.completion, vocabulary),
    ...vocabulary.correctionsOf(word).flatMap((correction) => withSynonyms([correction], WEIGHTS.correction)),
  ];
}

function completionsOf(beginning: string, weight: number, vocabulary: Vocabulary): Reading[] {
  return vocabulary
    .completionsOf(beginning)
    .slice(0, COMPLETIONS_MAX)
    .flatMap((words) => withSynonyms(words, weight));
}

function withSynonyms(words: readonly string[], weight: number): Reading[] {
  const synonyms = synonymsByKey.get(keyOf(words)) ?? [];
  return [
    ...(words.every(isStopWord) ? [] : [{ terms: words.map(termOf), weight }]),
    ...synonyms.map((synonym) => ({ terms: synonym.map(termOf), weight: weight * WEIGHTS.synonym })),
  ];
}

/** Keeps the highest weight of each reading. */
function withoutDuplicates(readings: readonly Reading[]): Reading[] {
  const lightestFirst = [...readings].sort((a, b) => a.weight - b.weight);
  return [...new Map(lightestFirst.map((reading) => [reading.terms.join(' '), reading])).values()];
}

function phrasesOf(list: string): string[][] {
  return list.split(',').map(wordsOf);
}

/** All numbers have the same key. */
function keyOf(words: readonly string[]): string {
  return words.map((word) => (/^\d+$/.test(word) ? '0' : termOf(word))).join(' ');
}
