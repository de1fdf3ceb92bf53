/** The conventional tag for accented pseudo-English. */
export const PSEUDO_LANGUAGE = 'en-XA';

const GROWTH = 0.35;
const VOWELS = 'aeiouyAEIOUY';
const ACCENTED = 'áéíóúýÁÉÍÓÚÝ';

/** `Join` becomes `[Jóóíín]`: every vowel is accented, and vowels repeat until the text is 35% longer. */
export function pseudoTranslate(message: string): string {
  // Every brace switches between text and argument syntax.
  const pieces = message.split(/(?<=[{}])/);
  return `[${pieces.map((piece, index) => (index % 2 === 0 ? lengthen(piece) : piece)).join('')}]`;
}

function lengthen(text: string): string {
  const words = text.replace(/<\/?\w+>|[{}]/g, '');
  let vowels = words.match(/[aeiouy]/gi)?.length ?? 0;
  let missing = Math.ceil(words.length * GROWTH);
  return text.replace(/<\/?\w+>|[aeiouy]/gi, (match) => {
    if (match.length > 1) return match;
    const repeats = Math.ceil(missing / vowels--);
    missing -= repeats;
    const accented = ACCENTED.charAt(VOWELS.indexOf(match));
    return accented + accented.toLowerCase().repeat(repeats);
  });
}
