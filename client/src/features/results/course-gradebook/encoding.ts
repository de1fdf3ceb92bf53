import { analyse } from 'chardet';
import { decodeFile, encodingOf, type UnicodeEncoding } from '#shared/base/file-text.ts';

/** What spreadsheets save as plain CSV. */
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
export type Encoding = CodePage | UnicodeEncoding;

/** The code pages that chardet reports as the ISO standard for the same languages. */
const CODE_PAGE_ALIASES: Readonly<Record<string, CodePage>> = {
  'iso-8859-1': 'windows-1252',
  'iso-8859-2': 'windows-1250',
  'iso-8859-7': 'windows-1253',
  'iso-8859-8': 'windows-1255',
  'iso-8859-9': 'windows-1254',
};

/** Signs that a word was decoded in the wrong encoding. */
const GARBLED = [
  /[\uFFFD\p{Co}\u0080-\u009F]/u,
  // A symbol in a word: Micha³, MÃ¼ller.
  /\p{L}[¡-¦¨©¬¯-³¶¸¹»-¿×÷†‡•…‰‹›€™‚„\u2200-\u25FF]\p{L}|\p{L}[¢-¦¨©¬¯±³¶¸¹¼-¿÷‡‰]|[£¥¦¨¬¯³¼-¾]\p{L}/u,
];

/**
 * The likeliest code page of a file that is not valid Unicode, or else null. A list of names is too short for a reliable
 * guess, so the teacher has to check it. Throws FileTextError for a file that is not text.
 */
export function guessCodePage(bytes: Uint8Array): CodePage | null {
  if (decodeFile(bytes).invalidLine === null || encodingOf(bytes) !== 'utf-8') return null;
  const names = analyse(bytes).map(({ name }) => name.toLowerCase());
  return names.map((name) => CODE_PAGE_ALIASES[name] ?? name).find(isCodePage) ?? 'windows-1252';
}

function isCodePage(name: string): name is CodePage {
  return Object.hasOwn(CODE_PAGES, name);
}

/** Also true where a spreadsheet has saved question marks for the letters that its code page lacks. */
export function isGarbled(text: string): boolean {
  return text.includes('?') || GARBLED.some((pattern) => pattern.test(text));
}
