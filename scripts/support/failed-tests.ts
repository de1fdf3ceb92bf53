// Remembers which test files failed when they last ran, so that `--since COMMIT` runs them again.

import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** Holds an empty file for each, so that runs side by side do not overwrite each other's results. */
const folderIn = (root: string): string => path.join(root, 'node_modules/.cache/failed-tests');

export function recordResult(root: string, file: string, hasFailed: boolean): void {
  const marker = path.join(folderIn(root), encodeURIComponent(file));
  if (hasFailed) {
    mkdirSync(folderIn(root), { recursive: true });
    writeFileSync(marker, '');
  } else rmSync(marker, { force: true });
}

export function failedTests(root: string): string[] {
  return existsSync(folderIn(root)) ? readdirSync(folderIn(root)).map(decodeURIComponent) : [];
}
