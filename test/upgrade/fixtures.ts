import { readFileSync } from 'node:fs';
import path from 'node:path';

/** The folder with everything that this release wrote. */
export const fixturesOf = (version: string) =>
  path.join(import.meta.dirname, '../fixtures/releases', version);

export const readJson = (...segments: string[]) => JSON.parse(readFileSync(path.join(...segments), 'utf8'));
