// The only place where the bytes of a user's file become text.

import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-browser.js';

/** The maximum file size. For scale, a recording of a long lesson with 300 nodes is about 50 MB. */
export const FILE_BYTES_MAX = 256 * 1024 * 1024;

/** A file that cannot be read as text. The message is meant to follow the file's name: `is …`. */
export class FileTextError extends Error {
  override readonly name = 'FileTextError';
}

export type UnicodeEncoding = 'utf-8' | 'utf-16le' | 'utf-16be';

export type FileText = {
  /** Without a byte order mark. Invalid bytes appear as U+FFFD. */
  readonly text: string;
  /** The first line with invalid bytes, from 1. Null if there is none. */
  readonly invalidLine: number | null;
};

/** The encoding in which `decodeFile` reads a file: the one that its byte order mark names, or else UTF-8. */
export function encodingOf(bytes: Uint8Array): UnicodeEncoding {
  return getBOMEncoding(bytes) ?? 'utf-8';
}

/**
 * Decodes a file in UTF-8, or in UTF-16 with a byte order mark, for a reader that can tolerate some invalid bytes.
 * Throws FileTextError if the file is too large, compressed or not text at all.
 */
export function decodeFile(bytes: Uint8Array): FileText {
  checkFileSize(bytes.length);
  if (isCompressed(bytes)) throw new FileTextError('is compressed: extract it first');
  const text = legacyHookDecode(bytes);
  // Only the start counts, because a crash can leave zeros further down in a file that is otherwise readable.
  if (text.slice(0, 100).includes('\0'))
    throw new FileTextError('is binary, or UTF-16 without a byte order mark (see line 1): save it as UTF-8');
  return { text, invalidLine: text.includes('\uFFFD') ? firstInvalidLine(bytes) : null };
}

/** Like `decodeFile`, but also throws FileTextError for invalid bytes, as in a file that was saved as Windows-1252. */
export function textOfFile(bytes: Uint8Array): string {
  const { text, invalidLine } = decodeFile(bytes);
  if (invalidLine === null) return text;
  const encoding = encodingOf(bytes) === 'utf-8' ? 'UTF-8' : 'UTF-16';
  throw new FileTextError(`is not valid ${encoding} (see line ${invalidLine}): save it as UTF-8`);
}

/** Throws FileTextError if a file is too large. Call it before reading the file. */
export function checkFileSize(bytes: number): void {
  if (bytes <= FILE_BYTES_MAX) return;
  const [size, limit] = [bytes, FILE_BYTES_MAX].map((each) => `${Math.ceil(each / 1024 / 1024)} MiB`);
  throw new FileTextError(`is too large: ${size}, and the limit is ${limit}`);
}

/**
 * A U+FFFD that the file really contains is no error. Lowering its byte BD (in UTF-8) or FD (in UTF-16) turns it into
 * U+FFFC and makes no sequence valid or invalid, so each U+FFFD that remains stands for invalid bytes.
 */
function firstInvalidLine(bytes: Uint8Array): number | null {
  const text = legacyHookDecode(bytes.map((byte) => (byte === 0xbd || byte === 0xfd ? byte - 1 : byte)));
  const position = text.indexOf('\uFFFD');
  return position === -1 ? null : text.slice(0, position).split(/\r\n?|\n/).length;
}

/** Recognises gzip and ZIP by their signatures. */
function isCompressed([first, second, third]: Uint8Array): boolean {
  return (first === 0x1f && second === 0x8b) || (first === 0x50 && second === 0x4b && third === 3);
}
