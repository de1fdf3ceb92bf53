import { closeSync, openSync, writeSync } from 'node:fs';
import { ProgramError, reasonOf } from './program.ts';

/** Characters that are written at a time: no text can hold all of a long run. */
const CHUNK_SIZE = 4 * 1024 * 1024;

/** Writes a file that was named on the command line, piece by piece. Throws ProgramError. */
export function writeOutput(file: string, chunks: Iterable<string>): void {
  try {
    const opened = openSync(file, 'w');
    try {
      let waiting = '';
      for (const chunk of chunks) {
        waiting += chunk;
        if (waiting.length < CHUNK_SIZE) continue;
        writeWhole(opened, waiting);
        waiting = '';
      }
      writeWhole(opened, waiting);
    } finally {
      closeSync(opened);
    }
  } catch (error) {
    throw new ProgramError(2, `${file}: ${reasonOf(error)}`);
  }
}

/** The system may take a part at a time, as a full pipe does. */
function writeWhole(opened: number, text: string): void {
  const bytes = Buffer.from(text);
  for (let start = 0; start < bytes.length;) start += writeSync(opened, bytes, start);
}
