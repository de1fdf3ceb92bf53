import path from 'node:path';
import { readFixture } from '../support/fixture-files.ts';

/** The folder with everything that this release wrote. */
export const fixturesOf = (version: string) =>
  path.join(import.meta.dirname, '../fixtures/releases', version);

export const readJson = (...segments: string[]) => JSON.parse(readFixture(path.join(...segments)).toString());
