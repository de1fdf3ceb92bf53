/** Chinese has no spaces, so each of its characters counts as a word. */
const WORD = /\p{sc=Han}|(?:(?!\p{sc=Han})[\p{L}\p{N}])+/gu;

/** The lessons in whose keywords every word of the query begins a word. Case, accents and punctuation do not matter. */
export function searchLessons<Lesson extends { readonly keywords: string }>(
  lessons: readonly Lesson[],
  query: string,
): Lesson[] {
  const wanted = wordsOf(query).map(singular);
  return lessons.filter(({ keywords }) => {
    const words = wordsOf(keywords);
    return wanted.every((prefix) => words.some((word) => word.startsWith(prefix)));
  });
}

function wordsOf(text: string): string[] {
  const plain = text.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '');
  // Lesson IDs begin with a padded number, which older course plans give as "5".
  return (plain.match(WORD) ?? []).map((word) => word.replace(/^0(?=\d)/, ''));
}

function singular(word: string): string {
  return word.length > 3 ? word.replace(/s$/, '') : word;
}
