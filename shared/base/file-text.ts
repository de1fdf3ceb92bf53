/** Every browser and Node have it; the types of the language alone do not. */
declare class TextDecoder {
  constructor(encoding: 'utf-8', options?: { readonly fatal: boolean });
  decode(bytes: Uint8Array): string;
}

/** The largest file that is read, in bytes: a recording of a long lesson with 300 nodes is some 50 MB. */
export const FILE_BYTES_MAX = 256 * 1024 * 1024;

/** A file that is no text in UTF-8. The message goes on from the file's name: `is …`. */
export class FileTextError extends Error {
  override readonly name = 'FileTextError';
}

/** The text in a file, and whether all of its bytes are UTF-8: those that are not read as `\uFFFD`. */
export type FileText = { readonly text: string; readonly isClean: boolean };

/**
 * The text in a file that somebody brings, without the byte order mark that some editors put before it. Throws
 * FileTextError for UTF-16, packed files, and more bytes than `FILE_BYTES_MAX`, each by name.
 */
export function decodeFile(bytes: Uint8Array): FileText {
  demandSize(bytes.length);
  const other = otherThanText(bytes);
  if (other !== null) throw new FileTextError(other);
  try {
    return { text: new TextDecoder('utf-8', { fatal: true }).decode(bytes), isClean: true };
  } catch {
    return { text: new TextDecoder('utf-8').decode(bytes), isClean: false };
  }
}

/**
 * The same for files in which one wrong letter changes what they mean. Throws FileTextError for other bytes than UTF-8,
 * as Windows-1252 has them, with the line of the first.
 */
export function textOfFile(bytes: Uint8Array): string {
  const { text, isClean } = decodeFile(bytes);
  if (isClean) return text;
  const line = text.slice(0, text.indexOf('\uFFFD')).split('\n').length;
  throw new FileTextError(`is not valid UTF-8 (see line ${line}): save it as UTF-8`);
}

/** Throws FileTextError for a file that is too large to be read, before anybody reads it. */
export function demandSize(bytes: number): void {
  if (bytes <= FILE_BYTES_MAX) return;
  const [size, most] = [bytes, FILE_BYTES_MAX].map((each) => `${Math.ceil(each / 1024 / 1024)} MiB`);
  throw new FileTextError(`is too large: ${size}, and the limit is ${most}`);
}

function otherThanText([first, second, third, fourth]: Uint8Array): string | null {
  const isMarked = (first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff);
  // Without a mark: every letter of our formats' beginnings has a zero beside it.
  const isWide = second !== undefined && (first === 0) !== (second === 0) && (third === 0) !== (fourth === 0);
  if (isMarked || isWide) return 'is encoded as UTF-16: save it as UTF-8';
  const isPacked = (first === 0x1f && second === 0x8b) || (first === 0x50 && second === 0x4b && third === 3);
  return isPacked ? 'is compressed: extract it first' : null;
}
