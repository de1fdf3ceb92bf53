import { closeSync, fstatSync, openSync, readFileSync } from 'node:fs';
import {
  decodeFile,
  checkFileSize,
  FileTextError,
  textOfFile,
  type FileText,
} from '#shared/base/file-text.ts';
import { ProgramError, reasonOf } from './program.ts';

/** A file named on the command line, as text. `-` is standard input. Throws ProgramError for one that is no UTF-8. */
export function readInput(file: string): string {
  return read(file, textOfFile);
}

/** The same for a recording, whose chain finds every byte that was changed. */
export function readRecordingInput(file: string): FileText {
  return read(file, decodeFile);
}

/** A program's source, in UTF-8 or UTF-16. Other encodings of ASCII work too: only comments and messages suffer. */
export function readSourceInput(file: string): string {
  return read(file, (bytes) => {
    const encoding = utf16Encoding(bytes);
    return encoding === null ? decodeFile(bytes).text : new TextDecoder(encoding).decode(bytes);
  });
}

/** Recognises UTF-16 by its byte order mark, or by the zero byte of a first character that is ASCII. */
function utf16Encoding([first, second]: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || (first === 0 && second !== 0) ? 'utf-16be' : null;
}

function read<T>(file: string, decode: (bytes: Uint8Array) => T): T {
  try {
    return decode(file === '-' ? readFileSync(0) : readBytes(file));
  } catch (error) {
    const reason = error instanceof FileTextError ? error.message : reasonOf(error);
    throw new ProgramError(2, `${file === '-' ? 'standard input' : file}: ${reason}`);
  }
}

function readBytes(file: string): Uint8Array {
  const opened = openSync(file, 'r');
  try {
    checkFileSize(fstatSync(opened).size);
    return readFileSync(opened);
  } finally {
    closeSync(opened);
  }
}
