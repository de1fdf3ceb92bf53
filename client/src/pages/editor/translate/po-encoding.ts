import { decodeFile } from '#shared/base/file-text.ts';
import { t } from './messages.ts';
import { PoError } from './po-format.ts';

/** The bytes that continue a character in UTF-8, as Latin-1 and Windows-1252 show them. */
const CONTINUATION = String.raw`[\u0080-\u00BF€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]`;
/** A word in capitals may end in Ã, as in the Portuguese «AMANHÃ». */
const FINAL_A_TILDE = String.raw`(?<=[\p{Lu}«])Ã(?:\u00A0|[«»®](?!\p{Ll}))`;

/** What is left of a character that was decoded wrongly once, and then saved as valid UTF-8. */
const GARBLED = new RegExp(
  [
    '\uFFFD',
    'â€',
    String.raw`(?!${FINAL_A_TILDE})Ã[\u0080-\u00BF]`,
    String.raw`\p{Ll}[ÄÅ]${CONTINUATION}`,
    // One such character may be real text, such as the ß and quotation mark in „Gruß“. Two in a row are not.
    `(?:[Â-ß]${CONTINUATION}|[à-ï]${CONTINUATION}{2}){2}`,
  ].join('|'),
  'u',
);

/** The first four bytes of a .mo file, in either byte order. */
const MO_SIGNATURES = [
  [0xde, 0x12, 0x04, 0x95],
  [0x95, 0x04, 0x12, 0xde],
];

/**
 * Decodes UTF-8 and UTF-16. Other encodings are refused, because the header's `charset` is only a hint: a text editor
 * leaves it unchanged when it saves in another encoding. Throws PoError and FileTextError.
 */
export function decodePo(bytes: Uint8Array): string {
  const isCompiled = MO_SIGNATURES.some((signature) => signature.every((byte, at) => bytes[at] === byte));
  if (isCompiled) throw new PoError(t('po.compiled'));
  const utf16 = utf16Of(bytes);
  const { text, isClean } =
    utf16 === null ? decodeFile(bytes) : { text: new TextDecoder(utf16).decode(bytes), isClean: true };
  const garbledAt = text.search(GARBLED);
  if (garbledAt === -1) return text;
  const line = text.slice(0, garbledAt).split(/\r\n?|\n/).length;
  if (isClean) throw new PoError(t('po.garbled', { line }));
  const declared = /charset=(?!utf-?8|charset)([\w-]+)/i.exec(text)?.[1];
  throw new PoError(t('po.legacy', { encoding: declared ?? t('po.unknownEncoding'), line }));
}

/** Without a byte order mark, the file's first character is ASCII, so one of its two bytes is zero. */
function utf16Of([first, second]: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? 'utf-16be' : null;
}
