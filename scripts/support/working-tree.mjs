// What Git knows about a checkout. Paths are relative to its root. Each function throws if Git fails.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { CODE } from './input-graph.mjs';

function listWithGit(root, command, ...args) {
  const options = { cwd: root, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity };
  return execFileSync('git', [command, '-z', ...args], options)
    .split('\0')
    .filter(Boolean);
}

const untrackedFiles = (root) => listWithGit(root, 'ls-files', '--others', '--exclude-standard');

/** Every file that Git does not ignore, with its text if it is code. */
export function readSources(root) {
  const files = [...listWithGit(root, 'ls-files'), ...untrackedFiles(root)];
  const read = (file) => (CODE.test(file) ? readFileSync(path.join(root, file), 'utf8') : '');
  return new Map(files.filter((file) => existsSync(path.join(root, file))).map((file) => [file, read(file)]));
}

/** The files that were added, changed or deleted since a commit, committed or not. */
export function changedSince(root, commit) {
  const changed = listWithGit(root, 'diff', '--name-only', '--no-renames', '--end-of-options', commit, '--');
  return [...changed, ...untrackedFiles(root)];
}

/** The same files, in the order of their last change: uncommitted ones, then those of the newest commit, and so on. */
export function latestChangesSince(root, commit) {
  const changed = new Set(changedSince(root, commit));
  const history = ['--name-only', '--no-renames', '--format=', '--end-of-options', `${commit}..HEAD`, '--'];
  const ordered = [...changedSince(root, 'HEAD'), ...listWithGit(root, 'log', ...history), ...changed];
  return [...new Set(ordered)].filter((file) => changed.has(file));
}

/** The latest ancestor that `npm run release` committed. Null without one, as in a shallow clone or an archive. */
export function lastRelease(root) {
  if (!existsSync(path.join(root, '.git'))) return null;
  const candidates = listWithGit(root, 'log', '--format=%H %s', '--grep=^Release ');
  return candidates.find((entry) => /^\w+ Release \d+\.\d+\.\d+$/.test(entry))?.split(' ')[0] ?? null;
}
