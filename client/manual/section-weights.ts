import type { Section } from './section.ts';
import { isStopWord, termOf, wordsOf } from './terms.ts';

/** Most readers teach or run a server, and the other folders repeat their words in long tables. */
const FOLDER_WEIGHTS: Readonly<Record<string, number>> = { operating: 0.9, reference: 0.42, internals: 0.38 };
/** The sections that have keywords are those that readers look for most. */
const OFTEN_SOUGHT_WEIGHT = 1.3;
const DEFINITION_WEIGHT = 3;
const MENTION_WEIGHT = 1.5;

/** A route, flag, setting or field, as in `/api/lessons`, `--share`, `DATA_DIR` or `consoleUrl`. */
const IDENTIFIER = /^\/[a-z]|^--[a-z]|\w_\w|^[a-z]{2,}[A-Z][a-z]{2}/;

/** Words that a programmer would type, and a teacher would not. */
const PROGRAMMERS_WORD =
  /^(?:api|cli|command|endpoint|event|field|flag|http|json|protocol|route|schema|socket)s?$/;

/** A section's heading or its page's title, without a remark in brackets such as an event's roles and rate limit. */
export function nameOf({ page, heading }: Section): string {
  return (heading || page).replace(/ \([a-z].*\)$/, '');
}

/** How much each section's score counts for this query. Teaching pages lead, unless the query names something else. */
export function sectionWeightsFor(query: string): (section: Section) => number {
  const tokens = query.split(/[\s`"?,=]+/);
  const identifiers = tokens.filter((token) => IDENTIFIER.test(token)).map((token) => token.toLowerCase());
  const words = wordsOf(query);
  const terms = new Set(words.map(termOf));
  const isFromProgrammer = words.some((word) => PROGRAMMERS_WORD.test(word));
  // Events and commands have ordinary words as names, so they need a hyphen or a word such as "event" beside them.
  const names = tokens.filter((token) => isFromProgrammer || token.includes('-'));

  return (section) => {
    const [folder = ''] = section.address.split('/');
    const isNamed = folder === 'reference' && names.includes(nameOf(section));
    if (isNamed || identifiers.some((identifier) => defines(section, identifier))) return DEFINITION_WEIGHT;
    if (identifiers.some((identifier) => section.text.toLowerCase().includes(identifier)))
      return MENTION_WEIGHT;
    if (isFromProgrammer) return 1;
    const folderWeight = isPageNamed(section, terms) ? 1 : (FOLDER_WEIGHTS[folder] ?? 1);
    return section.keywords === '' ? folderWeight : folderWeight * OFTEN_SOUGHT_WEIGHT;
  };
}

/** Whether the identifier stands in the heading, or at the beginning of a line such as a table's row. */
function defines({ heading, text }: Section, identifier: string): boolean {
  const firstWords = text.split('\n').map((line) => line.split(/[\s,]/, 1)[0] ?? '');
  return [...heading.split(' '), ...firstWords].some((word) => word.toLowerCase() === identifier);
}

/** Whether the query has the page's whole title, or the name of the system that it describes. */
function isPageNamed({ address, page }: Section, terms: ReadonlySet<string>): boolean {
  const name = /^reference\/systems\/([^.]+)/.exec(address)?.[1] ?? page;
  return wordsOf(name).every((word) => isStopWord(word) || terms.has(termOf(word)));
}
