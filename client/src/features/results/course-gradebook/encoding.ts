/* Which encoding a file is in. Statistical detectors need prose, and misjudge most short lists of names. */

/** What spreadsheets save as plain CSV. Of two that fit a file equally well, the earlier one is taken. */
export const CODE_PAGES = {
  'windows-1252': 'Western European',
  'windows-1250': 'Central European',
  'windows-1254': 'Turkish',
  macintosh: 'Western European, Mac',
  'windows-1257': 'Baltic',
  'windows-1258': 'Vietnamese',
  'windows-1251': 'Cyrillic',
  'windows-1253': 'Greek',
  'windows-1255': 'Hebrew',
  'windows-1256': 'Arabic',
  shift_jis: 'Japanese',
  'euc-kr': 'Korean',
  gb18030: 'Simplified Chinese',
  big5: 'Traditional Chinese',
  'windows-874': 'Thai',
  'euc-jp': 'Japanese, Unix',
  'koi8-r': 'Cyrillic, Unix',
  ibm866: 'Cyrillic, DOS',
  'x-mac-cyrillic': 'Cyrillic, Mac',
  'utf-8': 'Unicode, with damaged characters',
} as const;

export type CodePage = keyof typeof CODE_PAGES;
export type Encoding = CodePage | 'utf-16le' | 'utf-16be';

export type EncodingGuess = {
  /** Best first. Each gives a different text. */
  readonly candidates: readonly CodePage[];
  /** The first one fits better than any other. */
  readonly isClear: boolean;
};

/** A run of letters and of anything that is not ASCII, apart from spaces. */
const WORD = /(?:[a-z]|[^\0-\x7F\s])+/gi;
const WORDS_MAX = 2000;

/** Signs that a word was decoded in the wrong encoding. */
const GARBLED = [
  /[\uFFFD\p{Co}\u0080-\u009F]/u,
  // A symbol in a word: Micha³, MÃ¼ller.
  /\p{L}[¡-¦¨©¬¯-³¶¸¹»-¿×÷†‡•…‰‹›€™‚„\u2200-\u25FF]\p{L}|\p{L}[¢-¦¨©¬¯±³¶¸¹¼-¿÷‡‰]|[£¥¦¨¬¯³¼-¾]\p{L}/u,
];
/** Rare in real text, and common in a wrong encoding. */
const UNLIKELY = [
  ...GARBLED,
  /\p{Ll}(?![A-Z])\p{Lu}|\p{L}(?![A-Z])\p{Lu}\p{Ll}|(?![a-z])\p{Ll}\p{Lu}/u,
  /^(?:(?![A-Za-z])\p{sc=Latin}){3}\P{ASCII}*$/u,
  /^[^\p{L}\p{P}]|^\p{L}[^\p{L}\p{M}\p{P}]|[\uFF61-\uFF9F]/u,
  // Hebrew, Arabic and Thai read as lower-case Cyrillic or Greek.
  /^(?=\p{Ll})[\p{sc=Cyrillic}\p{sc=Greek}]/u,
  /[ךםןףץ]\p{L}|ς\p{L}/u,
];
const SCRIPTS = [
  /(?![A-Z])\p{sc=Latin}/u,
  /\p{sc=Cyrillic}/u,
  /\p{sc=Greek}/u,
  /\p{sc=Hebrew}/u,
  /\p{sc=Arabic}/u,
  /\p{sc=Thai}/u,
  /\p{sc=Hangul}/u,
  /\p{sc=Han}/u,
];

/** Null if the file is in an older code page. */
export function unicodeEncodingOf(bytes: Uint8Array): Encoding | null {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  // Without a byte order mark, each digit and delimiter of UTF-16 has a zero byte on the same side.
  const balance = bytes.reduce(
    (sum, byte, index) => (byte === 0 ? sum + (index % 2 === 1 ? 1 : -1) : sum),
    0,
  );
  if (Math.abs(balance) > 1) return balance > 0 ? 'utf-16le' : 'utf-16be';
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return 'utf-8';
  } catch {
    return null;
  }
}

/** Ranks the code pages by how many expected words they reveal, and then by how few unlikely ones. */
export function guessCodePage(bytes: Uint8Array, isExpected: (word: string) => boolean): EncodingGuess {
  const texts = new Set<string>();
  const readings = (Object.keys(CODE_PAGES) as CodePage[]).flatMap((codePage) => {
    const text = new TextDecoder(codePage).decode(bytes);
    if (texts.has(text)) return [];
    texts.add(text);
    const words = [...new Set(text.match(WORD))]
      .filter((word) => /\P{ASCII}/u.test(word))
      .slice(0, WORDS_MAX);
    const likely = words.filter((word) => !isUnlikely(word));
    const expected = words.filter((word) => !isGarbled(word) && isExpected(word)).length;
    return { codePage, expected, likely: likely.length / Math.max(1, words.length) };
  });
  const [best, second] = readings.sort((a, b) => b.expected - a.expected || b.likely - a.likely);
  const isClear =
    best === undefined ||
    second === undefined ||
    (best.likely > 0.9 && (best.expected > second.expected || second.likely <= 0.9));
  return { candidates: readings.map(({ codePage }) => codePage), isClear };
}

/** Also true where a spreadsheet has saved question marks for the letters that its code page lacks. */
export function isGarbled(text: string): boolean {
  return text.includes('?') || GARBLED.some((pattern) => pattern.test(text));
}

function isUnlikely(word: string): boolean {
  return (
    UNLIKELY.some((pattern) => pattern.test(word)) || SCRIPTS.filter((script) => script.test(word)).length > 1
  );
}
