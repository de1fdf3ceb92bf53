import MiniSearch from 'minisearch';
import { conceptsOf, READERS_PHRASES, type Concept, type Reading } from './query.ts';
import { nameOf, sectionWeightsFor } from './section-weights.ts';
import type { Section } from './section.ts';
import { isStopWord, wordsOf } from './terms.ts';
import { Vocabulary } from './vocabulary.ts';

/** `terms`: those of the section's terms that matched the query. */
export type Match = { readonly section: Section; readonly terms: ReadonlySet<string> };

/** How well a section matches one concept of the query, and with which terms. */
type Hit = { readonly score: number; readonly terms: readonly string[] };

/** A section's terms in their order, for finding phrases. Each line has the form that `phraseOf` gives. */
type Entry = {
  readonly section: Section;
  readonly nameTerms: readonly string[];
  readonly lines: readonly string[];
};

const MATCHES_MAX = 12;
/** How many times a word counts if it stands outside the text. */
const REPEATS = { name: 3, page: 2, keywords: 4 };
/** A high `k` lets those repeats count, and a low `b` is lenient with long sections. */
const BM25 = { k: 3, b: 0.4, d: 0 };
/** Added shares of the score: for matches that stand in one line, and for a heading that the query covers. */
const SAME_LINE_BONUS = 0.6;
const HEADING_BONUS = 0.6;

export class SearchIndex {
  readonly #entries: Entry[] = [];
  readonly #vocabulary = new Vocabulary();
  /**
   * All parts of a section share one field. MiniSearch rates a word's rarity in each field separately, so a common
   * word would decide the search if only one heading had it.
   */
  readonly #index = new MiniSearch<{ id: number; section: Section }>({
    fields: ['section'],
    stringifyField: (section: Section) => this.#addEntry(section),
    tokenize: (terms) => terms.trim().split(/\s+/),
    searchOptions: { combineWith: 'AND', bm25: BM25 },
  });

  /** Indexes in slices, so that typing stays smooth meanwhile. */
  static async of(sections: readonly Section[]): Promise<SearchIndex> {
    const search = new SearchIndex();
    const documents = sections.map((section, id) => ({ id, section }));
    await search.#index.addAllAsync(documents, { chunkSize: 40 });
    return search;
  }

  private constructor() {
    for (const words of READERS_PHRASES) this.#vocabulary.add(words);
  }

  /** The best match comes first. A section needs only one of the query's words. */
  find(query: string): Match[] {
    const hitsByConcept = conceptsOf(query, this.#vocabulary).map((concept) => this.#bestHitsOf(concept));
    const weightOf = sectionWeightsFor(query);
    return this.#entries
      .map((entry) => ({ entry, hits: hitsByConcept.flatMap((hits) => hits.get(entry) ?? []) }))
      .filter(({ hits }) => hits.length > 0)
      .map(({ entry, hits }) => ({
        match: { section: entry.section, terms: matchedTermsOf(hits) },
        score: scoreOf(entry, hits) * weightOf(entry.section),
      }))
      .sort((a, b) => b.score - a.score)
      .slice(0, MATCHES_MAX)
      .map(({ match }) => match);
  }

  /** Returns the terms to index. MiniSearch calls it once for each section, in the order of their ids. */
  #addEntry(section: Section): string {
    const termsOf = (line: string): string[] => this.#vocabulary.add(wordsOf(line));
    const nameTerms = termsOf(nameOf(section));
    const lines = [
      phraseOf(nameTerms).repeat(REPEATS.name),
      phraseOf(termsOf(section.page)).repeat(REPEATS.page),
      phraseOf(termsOf(section.keywords)).repeat(REPEATS.keywords),
      ...section.text.split('\n').map((line) => phraseOf(termsOf(line))),
    ];
    this.#entries.push({ section, nameTerms: nameTerms.filter((term) => !isStopWord(term)), lines });
    return lines.join('');
  }

  #bestHitsOf(concept: Concept): Map<Entry, Hit> {
    const bestHits = new Map<Entry, Hit>();
    for (const [entry, hit] of concept.flatMap((reading) => this.#hitsOf(reading))) {
      if (hit.score > (bestHits.get(entry)?.score ?? 0)) bestHits.set(entry, hit);
    }
    return bestHits;
  }

  #hitsOf({ terms, weight }: Reading): [Entry, Hit][] {
    const phrase = phraseOf(terms);
    return this.#index.search(phrase).flatMap(({ id, score, queryTerms }): [Entry, Hit][] => {
      const entry = this.#entries[Number(id)];
      if (!entry?.lines.some((line) => line.includes(phrase))) return [];
      // MiniSearch multiplies a score by the number of terms, but a phrase is only one concept.
      return [[entry, { score: (weight * score) / queryTerms.length, terms }]];
    });
  }
}

function scoreOf({ nameTerms, lines }: Entry, hits: readonly Hit[]): number {
  const lineScores = lines.map((line) => sumOf(hits.filter(({ terms }) => line.includes(phraseOf(terms)))));
  const matchedTerms = matchedTermsOf(hits);
  const headingShare =
    nameTerms.filter((term) => matchedTerms.has(term)).length / Math.max(nameTerms.length, 1);
  const score = sumOf(hits) + SAME_LINE_BONUS * Math.max(...lineScores);
  // Without this, one word in a heading would outrank a paragraph that has all the query's words.
  const coverage = Math.sqrt(hits.length);
  return score * coverage * (1 + HEADING_BONUS * headingShare ** 2);
}

function sumOf(hits: readonly Hit[]): number {
  return hits.reduce((sum, { score }) => sum + score, 0);
}

function matchedTermsOf(hits: readonly Hit[]): Set<string> {
  return new Set(hits.flatMap(({ terms }) => terms).filter((term) => !isStopWord(term)));
}

/** The spaces around it keep a phrase from matching part of a term. */
function phraseOf(terms: readonly string[]): string {
  return ` ${terms.join(' ')} `;
}
