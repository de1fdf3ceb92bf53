import fs from 'node:fs/promises';
import path from 'node:path';
import { isSystemFile } from './foreign-files.ts';
import { SET_ASIDE_FOLDER } from './set-aside.ts';
import { reasonOf } from './store.ts';

const GITIGNORE = "# Written by Quorum Call: this folder holds students' names and marks.\n*\n";

const CLASS_FILE = /^\d{4}-\d\d-\d\d-[a-z\d-]+\.(?:jsonl|people\.json|bookmark)(?:\.tmp)?$/;
const LOCK_FILE = /^server-[\w-]+\.lock$/;
const OTHER_FILES = new Set([SET_ASIDE_FOLDER, '.gitignore']);

const GROUP_ACCESS = 0o070;
const OTHERS_ACCESS = 0o007;

/**
 * Hides a data or backup folder from Git and from the machine's other users, unless it also holds somebody else's
 * files. Returns a warning if that fails, as on a file system without permissions.
 */
export async function makePrivate(folder: string): Promise<string | null> {
  try {
    if (!(await fs.readdir(folder)).every(isOwnFile)) return null;
    const isFirstTime = await addGitignore(folder);
    // An operator may give a group access afterwards, for example for a backup job.
    const denied = OTHERS_ACCESS | (isFirstTime ? GROUP_ACCESS : 0);
    const { mode } = await fs.stat(folder);
    if ((mode & denied) !== 0) await fs.chmod(folder, mode & ~denied);
    return null;
  } catch (error) {
    return `Cannot make ${folder} private (${reasonOf(error)}). It holds students' names, so check who can read it.`;
  }
}

function isOwnFile(name: string): boolean {
  return CLASS_FILE.test(name) || LOCK_FILE.test(name) || OTHER_FILES.has(name) || isSystemFile(name);
}

/** Never overwrites one. Returns false if the folder already has the one that this function writes. */
async function addGitignore(folder: string): Promise<boolean> {
  const file = path.join(folder, '.gitignore');
  try {
    await fs.writeFile(file, GITIGNORE, { flag: 'wx' });
    return true;
  } catch (error) {
    if (reasonOf(error) !== 'EEXIST') throw error;
    return (await fs.readFile(file, 'utf8')) !== GITIGNORE;
  }
}
