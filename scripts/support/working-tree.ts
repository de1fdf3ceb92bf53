// What Git knows about a checkout. Paths are relative to its root. Each function throws if Git fails.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { CODE } from './input-graph.ts';

function git(root: string, ...args: string[]): string {
  return execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity });
}

function listWithGit(root: string, command: string, ...args: string[]): string[] {
  return git(root, command, '-z', ...args)
    .split('\0')
    .filter(Boolean);
}

const untrackedFiles = (root: string): string[] =>
  listWithGit(root, 'ls-files', '--others', '--exclude-standard');

/** Every file that Git does not ignore, with its text if it is code. */
export function readSources(root: string): Map<string, string> {
  const files = [...listWithGit(root, 'ls-files'), ...untrackedFiles(root)];
  const read = (file: string): string => (CODE.test(file) ? readFileSync(path.join(root, file), 'utf8') : '');
  return new Map(files.filter((file) => existsSync(path.join(root, file))).map((file) => [file, read(file)]));
}

/** The files that were added, changed or deleted since a commit, committed or not. */
export function changedSince(root: string, commit: string): string[] {
  const changed = listWithGit(root, 'diff', '--name-only', '--no-renames', '--end-of-options', commit, '--');
  return [...changed, ...untrackedFiles(root)];
}

/** A file's text in a commit. Empty if the commit lacks the file. */
export function textAt(root: string, commit: string, file: string): string {
  const exists = listWithGit(root, 'ls-tree', '--end-of-options', commit, file).length > 0;
  return exists ? git(root, 'show', '--end-of-options', `${commit}:${file}`) : '';
}

/** The latest commit that changed a file. Null if there is none, or if an archive or a shallow clone cannot tell. */
export function lastCommitOf(root: string, file: string): string | null {
  if (!existsSync(path.join(root, '.git'))) return null;
  const [commit = null, parent] = git(root, 'log', '-1', '--format=%H %P', '--', file).match(/\w+/g) ?? [];
  // The oldest commit of a shallow clone seems to have added every file.
  const isCutOff =
    parent === undefined && git(root, 'rev-parse', '--is-shallow-repository').trim() === 'true';
  return isCutOff ? null : commit;
}

/** The latest ancestor that `npm run release` committed. Null without one, as in a shallow clone or an archive. */
export function lastRelease(root: string): string | null {
  if (!existsSync(path.join(root, '.git'))) return null;
  const candidates = listWithGit(root, 'log', '--format=%H %s', '--grep=^Release ');
  return candidates.find((entry) => /^\w+ Release \d+\.\d+\.\d+$/.test(entry))?.split(' ')[0] ?? null;
}
