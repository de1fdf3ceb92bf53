/** Available in browsers and Node, but missing from TypeScript's ECMAScript library types. */
declare class TextDecoder {
  constructor(encoding: 'utf-8', options?: { readonly fatal: boolean });
  decode(bytes: Uint8Array): string;
}

/** The maximum file size. For scale, a recording of a long lesson with 300 nodes is about 50 MB. */
export const FILE_BYTES_MAX = 256 * 1024 * 1024;

/** A file that cannot be read as UTF-8 text. The message is meant to follow the file's name: `is …`. */
export class FileTextError extends Error {
  override readonly name = 'FileTextError';
}

/** `isClean`: every byte was valid UTF-8. Invalid bytes are decoded as `\uFFFD`. */
export type FileText = { readonly text: string; readonly isClean: boolean };

/**
 * Decodes a user's file and strips any byte order mark. Throws FileTextError, with the reason, for UTF-16, compressed
 * files and files larger than `FILE_BYTES_MAX`.
 */
export function decodeFile(bytes: Uint8Array): FileText {
  checkFileSize(bytes.length);
  const other = unsupportedFormat(bytes);
  if (other !== null) throw new FileTextError(other);
  try {
    return { text: new TextDecoder('utf-8', { fatal: true }).decode(bytes), isClean: true };
  } catch {
    return { text: new TextDecoder('utf-8').decode(bytes), isClean: false };
  }
}

/**
 * Strict `decodeFile`, for files in which one wrong character changes the meaning. Also throws FileTextError for
 * invalid UTF-8, such as Windows-1252, with the line of the first invalid byte.
 */
export function textOfFile(bytes: Uint8Array): string {
  const { text, isClean } = decodeFile(bytes);
  if (isClean) return text;
  const line = text.slice(0, text.indexOf('\uFFFD')).split('\n').length;
  throw new FileTextError(`is not valid UTF-8 (see line ${line}): save it as UTF-8`);
}

/** Throws FileTextError if a file is too large. Call it before reading the file. */
export function checkFileSize(bytes: number): void {
  if (bytes <= FILE_BYTES_MAX) return;
  const [size, limit] = [bytes, FILE_BYTES_MAX].map((each) => `${Math.ceil(each / 1024 / 1024)} MiB`);
  throw new FileTextError(`is too large: ${size}, and the limit is ${limit}`);
}

function unsupportedFormat([first, second, third, fourth]: Uint8Array): string | null {
  const hasUtf16Bom = (first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff);
  // UTF-16 without a byte order mark: our formats start with ASCII, so every other byte is zero.
  const isWide = second !== undefined && (first === 0) !== (second === 0) && (third === 0) !== (fourth === 0);
  if (hasUtf16Bom || isWide) return 'is encoded as UTF-16: save it as UTF-8';
  const isCompressed =
    (first === 0x1f && second === 0x8b) || (first === 0x50 && second === 0x4b && third === 3);
  return isCompressed ? 'is compressed: extract it first' : null;
}
