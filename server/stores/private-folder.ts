import { chmodSync, statSync } from 'node:fs';
import fs from 'node:fs/promises';
import path from 'node:path';
import { REVOKED_FILE } from '#server/access/revoked-in-folder.ts';
import { isSystemFile } from './foreign-files.ts';
import { temporary } from './replace-file.ts';
import { RESTORE_NOTICE } from './restore-notice.ts';
import { SET_ASIDE_FOLDER } from './set-aside.ts';
import { reasonOf } from './store.ts';

const CLASS_FILE = /^\d{4}-\d\d-\d\d-[a-z\d-]+\.(?:jsonl|people\.json|bookmark)(?:\.tmp)?$/;
const LOCK_FILE = /^server-[\w-]+\.lock$/;
const OTHER_OWN_FILES = [SET_ASIDE_FOLDER, RESTORE_NOTICE, REVOKED_FILE, temporary(REVOKED_FILE)];
/** What people put into a folder so that Git keeps it or leaves it out. */
const PLACEHOLDERS = ['.gitignore', '.gitkeep', '.keep'];

/** The `.gitignore` of a dedicated folder. It also records that the folder has been closed to its group once. */
const IGNORE_ALL = "# Written by Quorum Call: this folder holds students' names and marks.\n*\n";
const IGNORE_OWN_FILES = [
  "# Added by Quorum Call: these files hold students' names and marks.",
  ...['jsonl', 'people.json', 'bookmark'].map((extension) => `/????-??-??-????????*.${extension}*`),
  ...['server-*.lock', 'backup.json', ...OTHER_OWN_FILES].map((name) => `/${name}`),
  '',
].join('\n');

const GROUP_ACCESS = 0o070;
const OTHERS_ACCESS = 0o007;

/**
 * Hides the classes in a data or backup folder from Git and from the machine's other users. A dedicated folder is
 * closed as a whole. One that also holds somebody else's files stays open: its class files are closed one by one, and
 * so is every file that this process creates from now on. Returns a warning if that fails, as on a file system without
 * permissions.
 */
export async function makePrivate(folder: string): Promise<string | null> {
  try {
    const names = await fs.readdir(folder);
    const gitignore = path.join(folder, '.gitignore');
    const rules = names.includes('.gitignore') ? await fs.readFile(gitignore, 'utf8') : null;
    const wasClosedBefore = rules === IGNORE_ALL;
    const isDedicated = wasClosedBefore || names.every(belongsInDedicatedFolder);
    try {
      // An operator may give a group access afterwards, for example for a backup job.
      const isClosed = isDedicated && tryToDeny(folder, OTHERS_ACCESS | (wasClosedBefore ? 0 : GROUP_ACCESS));
      if (!isClosed) closeClassFiles(folder, names);
    } finally {
      const missing = missingRules(rules, isDedicated);
      if (missing !== null) await fs.appendFile(gitignore, missing);
    }
    return null;
  } catch (error) {
    return `Cannot make ${folder} private (${reasonOf(error)}). It holds students' names, so check who can read it.`;
  }
}

function belongsInDedicatedFolder(name: string): boolean {
  const isOwn = CLASS_FILE.test(name) || LOCK_FILE.test(name) || OTHER_OWN_FILES.includes(name);
  return isOwn || PLACEHOLDERS.includes(name) || isSystemFile(name);
}

/** False if the folder is another user's, as a mounted volume may be. */
function tryToDeny(folder: string, access: number): boolean {
  try {
    deny(folder, access);
    return true;
  } catch {
    return false;
  }
}

function closeClassFiles(folder: string, names: readonly string[]): void {
  process.umask(GROUP_ACCESS | OTHERS_ACCESS);
  for (const name of names) {
    if (CLASS_FILE.test(name) || name === SET_ASIDE_FOLDER)
      deny(path.join(folder, name), GROUP_ACCESS | OTHERS_ACCESS);
  }
}

/** Synchronous, because a folder may have 100,000 files and nothing else is running yet. */
function deny(file: string, access: number): void {
  const mode = statSync(file, { throwIfNoEntry: false })?.mode ?? 0;
  if ((mode & access) !== 0) chmodSync(file, mode & ~access);
}

/** What to append to the folder's `.gitignore`. `rules`: its text, or null if there is none. */
function missingRules(rules: string | null, isDedicated: boolean): string | null {
  // A new file ignores itself. Otherwise `git clean` would delete it, and the next time the classes.
  if (rules === null) return isDedicated ? IGNORE_ALL : `${IGNORE_OWN_FILES}/.gitignore\n`;
  const isComplete = rules === IGNORE_ALL || rules.replaceAll('\r\n', '\n').includes(IGNORE_OWN_FILES);
  return isComplete ? null : `\n${IGNORE_OWN_FILES}`;
}
