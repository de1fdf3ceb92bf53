import { readdirSync } from 'node:fs';
import path from 'node:path';
import { readFixture } from '../support/fixture-files.ts';

const RELEASES = path.join(import.meta.dirname, '../fixtures/releases');
const compareVersions = new Intl.Collator('en', { numeric: true }).compare;

/** The folder with everything that this release wrote. */
export const fixturesOf = (version: string) => path.join(RELEASES, version);

/** The releases that have fixtures, from this version on. */
export const releasesSince = (first: string): string[] =>
  readdirSync(RELEASES)
    .filter((version) => /^\d/.test(version) && compareVersions(version, first) >= 0)
    .sort(compareVersions);

export const readJson = (...segments: string[]) => JSON.parse(readFixture(path.join(...segments)).toString());

/** A saved gradebook without the two undocumented hints that only the pages of releases up to 1.2.0 read. */
export const withoutPageHints = (gradebook: object) =>
  JSON.parse(JSON.stringify(gradebook), (key, value) =>
    ['isCombinedByName', 'countsAsAnswer'].includes(key) ? undefined : value,
  );
