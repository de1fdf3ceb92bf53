import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/** Rewriting a source file, even with the same text, would make the next start build again. */
export function writeIfChanged(file: string, text: string): void {
  if (!existsSync(file) || readFileSync(file, 'utf8') !== text) writeFileSync(file, text);
}
