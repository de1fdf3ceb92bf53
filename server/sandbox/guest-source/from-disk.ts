import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { GuestFile } from './guest-file.ts';

export function guestSource(file: GuestFile): string {
  return readFileSync(path.join(import.meta.dirname, '../guest', `${file}.js`), 'utf8');
}
