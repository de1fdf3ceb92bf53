// Chooses the test files for `--since COMMIT`. When in doubt, it chooses too many.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

const TEST = /^test\/.*\.test\.ts$/;
const BROWSER_TEST = /^test\/(browser|webkit)\//;
/** The files whose text can name other files. */
const CODE = /\.(ts|m?js|svelte|html)$|^package\.json$/;
/** Only tests and tools name whole folders, or paths from the root. */
const TOOL = /^(test|scripts)\//;
/** Packages, configuration and the test runner. */
const AFFECTS_ALL = /^(?!.*\.md$)[^/]+$|^\.ci\/|^scripts\/(test|test-tools|prepare)\.mjs$/;
/** A string that may be a path, up to its query or first placeholder. */
const QUOTED_PATH = /['"`]([#\w./-]+)(['"`?]|\$\{)/g;
/** A single word is a path only in such a call. */
const PATH_CALL = /\b(path\.join|path\.resolve|readdirSync)\(/;

/** What a test depends on without naming it, if it starts a process or opens the built pages. */
const PROGRAM_SOURCES = ['bin', 'server', 'shared', 'scripts/support/build/server-bundle.ts'];
const PAGE_SOURCES = [...PROGRAM_SOURCES, 'client', 'docs', 'scripts/prepare.mjs'];

/** The test files that the changes since a commit can affect, committed or not. Throws if Git fails. */
export function testsAffectedSince(root, commit) {
  const git = (...args) =>
    execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity })
      .split('\0')
      .filter(Boolean);
  const untracked = git('ls-files', '-z', '--others', '--exclude-standard');
  const changed = git('diff', '-z', '--name-only', '--no-renames', '--end-of-options', commit, '--');
  const files = [...git('ls-files', '-z'), ...untracked].filter((file) => existsSync(path.join(root, file)));
  const read = (file) => (CODE.test(file) ? readFileSync(path.join(root, file), 'utf8') : '');
  return affectedTests(new Map(files.map((file) => [file, read(file)])), [...changed, ...untracked]);
}

/** `sources` maps each file's path to its text. A changed file that it lacks has been deleted. */
export function affectedTests(sources, changed) {
  const tests = [...sources.keys()].filter((file) => TEST.test(file)).sort();
  const dependents = findDependents(sources, changed);
  const affected = new Set();
  for (const file of changed) {
    const reached = new Set([file]);
    for (const each of reached) for (const dependent of dependents.get(each) ?? []) reached.add(dependent);
    const reachedTests = tests.filter((test) => reached.has(test));
    // A test may read this fixture or helper by a path that it computes.
    const hasUnknownUser = file.startsWith('test/') && !TEST.test(file) && reachedTests.length === 0;
    if (AFFECTS_ALL.test(file) || reached.has('vitest.config.ts') || hasUnknownUser) return tests;
    for (const test of reachedTests) affected.add(test);
  }
  return tests.filter((test) => affected.has(test));
}

/** Maps each file and folder to those that depend on it directly. A folder depends on its content, except tests. */
function findDependents(sources, changed) {
  const dependents = new Map();
  const link = (dependency, dependent) =>
    dependents.set(dependency, (dependents.get(dependency) ?? new Set()).add(dependent));
  const files = new Set([...sources.keys(), ...changed]);
  for (const file of files) {
    if (TEST.test(file)) continue;
    for (let folder = path.posix.dirname(file); folder !== '.'; folder = path.posix.dirname(folder))
      link(file, folder);
  }
  for (const [file, text] of sources) {
    for (const named of pathsIn(file, text)) if (files.has(named) || TOOL.test(file)) link(named, file);
    if (BROWSER_TEST.test(file)) for (const source of PAGE_SOURCES) link(source, file);
    else if (file.startsWith('test/') && text.includes('node:child_process'))
      for (const source of PROGRAM_SOURCES) link(source, file);
  }
  return dependents;
}

/** What the strings in a file could name, from its own folder or from the root: imports, workers, fixtures. */
function pathsIn(file, text) {
  return [...text.matchAll(QUOTED_PATH)].flatMap(({ 1: quoted, 2: end, index }) => {
    if (/^#\w+\//.test(quoted)) return [quoted.slice(1)];
    // package.json names the files behind imports such as `#platform`.
    if (quoted.startsWith('#')) return text.includes(`from '${quoted}'`) ? ['package.json'] : [];
    const name = end === '${' ? quoted.slice(0, quoted.lastIndexOf('/') + 1) : quoted;
    const isPath = /[./]/.test(name) || PATH_CALL.test(text.slice(text.lastIndexOf('\n', index) + 1, index));
    if (!isPath || !/\w/.test(name)) return [];
    const bases = [path.posix.dirname(file), ...(TOOL.test(file) ? ['.'] : [])];
    return bases.map((base) => path.posix.join(base, name).replace(/\/$/, ''));
  });
}
