/** What follows an omission keeps at least this many characters. */
const REST_MIN = 12;
/** An omission ends at the start of a word, if one is this near. Otherwise it ends a few characters early. */
const LEAD_IN = { word: 10, other: 4 };

/**
 * Shortens a text to about `max` characters, so that it never looks like a different one of `others`. It loses its end,
 * unless that is where they differ. Then it loses the middle that they have in common.
 */
export function shortenAmong(text: string, others: readonly string[], max: number): string {
  const own = [...text];
  if (own.length <= max) return text;
  const headLength = Math.floor(max / 3);
  const head = own.slice(0, headLength).join('');
  const alike = [...new Set([text, ...others])]
    .filter((other) => other.startsWith(head))
    .map((other) => [...other])
    .filter(({ length }) => length > max);
  const withoutEnd = (characters: readonly string[]): string => `${characters.slice(0, max - 1).join('')}…`;
  if (new Set(alike.map(withoutEnd)).size === alike.length) return withoutEnd(own);

  const start = Math.max(headLength, startOfDifference(own, alike));
  const restOf = (characters: readonly string[]): string => characters.slice(start).join('');
  const rest = shortenAmong(restOf(own), alike.map(restOf), Math.max(REST_MIN, max - headLength - 1));
  return start === headLength ? head + rest : `${head}…${rest}`;
}

/** A little before the first character in which any of the texts differ. */
function startOfDifference(own: readonly string[], all: readonly (readonly string[])[]): number {
  const differing = own.findIndex((character, i) => all.some((other) => other[i] !== character));
  const common = differing === -1 ? own.length : differing;
  // One word that they share stays, so that the rest makes sense: “at 9”, not “9”.
  const word = own.lastIndexOf(' ', Math.max(0, common - 2)) + 1;
  return common - word <= LEAD_IN.word ? word : common - LEAD_IN.other;
}
