import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { projectRoot } from './project-root.ts';

/**
 * A digest of the program's files at startup. Another build may replay differently, so it must not resume from a state
 * that this one saved.
 */
export function programDigest(): string {
  return digestOf(programFolders());
}

/** The folder of the built server, which is a single tree; null while it runs from source. */
export function builtFolder(): string | null {
  if (import.meta.filename.endsWith('.ts')) return null;
  const here = import.meta.dirname;
  return path.basename(here) === 'chunks' ? path.dirname(here) : here;
}

function programFolders(): string[] {
  const built = builtFolder();
  if (built !== null) return [built];
  return ['server', 'shared'].map((folder) => path.join(projectRoot(), folder));
}

function digestOf(folders: readonly string[]): string {
  const sum = createHash('sha256');
  for (const folder of folders) {
    const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
    for (const name of names.filter((name) => /\.[jt]s$/.test(name)).sort()) {
      sum.update(`${name}\n`).update(readFileSync(path.join(folder, name)));
    }
  }
  return sum.digest('hex').slice(0, 32);
}
