import { textOfFile } from '#shared/base/file-text.ts';
import { t } from './messages.ts';
import { PoError } from './po-format.ts';

/** The bytes that continue a character in UTF-8, as Latin-1 and Windows-1252 show them. */
const CONTINUATION = String.raw`[\u0080-\u00BF€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]`;
/** A word in capitals may end in Ã, as in the Portuguese «AMANHÃ». */
const FINAL_A_TILDE = String.raw`(?<=[\p{Lu}«])Ã(?:\u00A0|[«»®](?!\p{Ll}))`;

/** What is left of a character that was decoded wrongly once, and then saved as valid UTF-8. */
const GARBLED = new RegExp(
  [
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
 * The header's `charset` is ignored, because a text editor leaves it unchanged when it saves in another encoding.
 * Throws PoError and FileTextError.
 */
export function decodePo(bytes: Uint8Array): string {
  const isCompiled = MO_SIGNATURES.some((signature) => signature.every((byte, at) => bytes[at] === byte));
  if (isCompiled) throw new PoError(t('po.compiled'));
  const text = textOfFile(bytes);
  const garbledAt = text.search(GARBLED);
  if (garbledAt === -1) return text;
  const line = text.slice(0, garbledAt).split(/\r\n?|\n/).length;
  throw new PoError(t('po.garbled', { line }));
}
