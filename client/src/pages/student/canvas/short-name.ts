/** A word of this many letters fits on half of the narrowest phone. */
const LETTERS_MAX = 11;

/** A name for a button or for the band. A long one becomes its first word, or the beginning of that. */
export function shortName(name: string): string {
  const [firstWord = ''] = name.split(/\s/);
  const letters = (name.length > LETTERS_MAX ? firstWord : name).match(/\P{M}\p{M}*/gu) ?? [];
  return letters.length > LETTERS_MAX ? `${letters.slice(0, LETTERS_MAX - 1).join('')}…` : letters.join('');
}
