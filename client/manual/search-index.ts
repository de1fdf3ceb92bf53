import MiniSearch, { type SearchOptions, type SearchResult } from 'minisearch';
import { termOf, wordsOf } from './terms.ts';

/** What stands under one heading of the manual. */
export type Section = {
  /** From the manual's top folder, with the heading's anchor. */
  readonly address: string;
  readonly page: string;
  /** Empty for the text under the page's title. */
  readonly heading: string;
  /** A line for each paragraph, list item or table row. */
  readonly text: string;
};

/** `terms`: those of the section's terms that matched the query. */
export type Match = { readonly section: Section; readonly terms: ReadonlySet<string> };

const MATCHES_MAX = 12;
/** Each further word costs a search for its misspellings. */
const QUERY_WORDS_MAX = 16;

/** Most readers teach or run a server, and the other folders repeat their words in long tables. */
const FOLDER_WEIGHTS: Readonly<Record<string, number>> = { teaching: 1.5, operating: 1.5, internals: 0.7 };

export class SearchIndex {
  readonly #sections: readonly Section[];
  readonly #index = new MiniSearch({
    fields: ['page', 'heading', 'text'],
    tokenize: wordsOf,
    processTerm: termOf,
  });

  /** Indexes in slices, so that typing stays smooth meanwhile. */
  static async of(sections: readonly Section[]): Promise<SearchIndex> {
    const search = new SearchIndex(sections);
    const documents = sections.map((section, id) => ({ ...section, id }));
    await search.#index.addAllAsync(documents, { chunkSize: 40 });
    return search;
  }

  private constructor(sections: readonly Section[]) {
    this.#sections = sections;
  }

  /** The best match comes first. */
  find(query: string): Match[] {
    const options: SearchOptions = {
      boost: { page: 2, heading: 3 },
      boostDocument: (id: number) => this.#weightOf(id),
      prefix: (_term, index, terms) => index === terms.length - 1,
      fuzzy: (term) => term.length > 3 && 0.2,
      weights: { fuzzy: 0.2, prefix: 0.4 },
    };
    const words = wordsOf(query).slice(0, QUERY_WORDS_MAX);
    return this.#index
      .search(words.join(' '), options)
      .sort((a, b) => rankOf(b) - rankOf(a))
      .slice(0, MATCHES_MAX)
      .flatMap(({ id, terms }) => {
        const section = this.#sections[Number(id)];
        return section === undefined ? [] : [{ section, terms: new Set(terms) }];
      });
  }

  #weightOf(id: number): number {
    const [folder = ''] = this.#sections[id]?.address.split('/') ?? [];
    return FOLDER_WEIGHTS[folder] ?? 1;
  }
}

/** Without this, one common word in a heading would outrank a paragraph that has all the query's words. */
function rankOf({ score, queryTerms }: SearchResult): number {
  return score * queryTerms.length;
}
