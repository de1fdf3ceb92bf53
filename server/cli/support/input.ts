import { closeSync, fstatSync, openSync, readFileSync } from 'node:fs';
import {
  decodeFile,
  checkFileSize,
  FileTextError,
  textOfFile,
  type FileText,
} from '#shared/base/file-text.ts';
import { ProgramError, reasonOf } from './program.ts';

/** A file named on the command line, as text. `-` is standard input. Throws ProgramError if it cannot be read. */
export function readInput(file: string): string {
  return read(file, textOfFile);
}

/** The same for a recording, whose chain finds every byte that was changed. */
export function readRecordingInput(file: string): FileText {
  return read(file, decodeFile);
}

/** A program's source. An accented comment in another encoding does not keep it from running. */
export function readSourceInput(file: string): string {
  return read(file, decodeFile).text;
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
