import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';

/* Fixtures are stored as `NAME.gz`, or as `NAME` up to release 0.8.0. Callers always use the plain name. */

const SUFFIX = '.gz';

const plainName = (file: string): string => (file.endsWith(SUFFIX) ? file.slice(0, -SUFFIX.length) : file);

/** The paths of all files in a folder and below it, relative to the folder. */
function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.relative(folder, path.join(entry.parentPath, entry.name)));
}

export function listFixtures(folder: string): string[] {
  return filesIn(folder).map(plainName).sort();
}

export function readFixture(file: string): Buffer {
  return existsSync(file + SUFFIX) ? gunzipSync(readFileSync(file + SUFFIX)) : readFileSync(file);
}

export function writeFixture(file: string, content: string | Uint8Array): void {
  writeFileSync(file + SUFFIX, gzipSync(content, { level: 9 }));
}

/** Gzips every file in a folder, in place. */
export function compressFixtures(folder: string): void {
  for (const name of filesIn(folder)) {
    const file = path.join(folder, name);
    writeFixture(file, readFileSync(file));
    rmSync(file);
  }
}

/** Copies a folder of fixtures as the product wrote it. */
export function unpackFixtures(folder: string, target: string): void {
  for (const name of listFixtures(folder)) {
    const file = path.join(target, name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, readFixture(path.join(folder, name)));
  }
}
