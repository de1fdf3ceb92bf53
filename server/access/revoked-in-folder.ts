import fs from 'node:fs/promises';
import path from 'node:path';
import * as v from 'valibot';
import type { Clock } from '#server/base/clock.ts';
import { putFile } from '#server/stores/replace-file.ts';
import { reasonOf, StoreError } from '#server/stores/store.ts';
import type { RevokedTokens } from './sign-in.ts';

export const REVOKED_FILE = '.signed-out.json';

/** When each revoked token expires, by its hash. */
const Expiries = v.pipe(v.string(), v.parseJson(), v.record(v.string(), v.number()));

/** The revoked tokens of a server with a data folder. They are in a file, so that a restart does not revive them. */
export async function revokedInFolder(folder: string, clock: Clock): Promise<RevokedTokens> {
  const file = path.join(folder, REVOKED_FILE);
  const expiries = await readExpiries(file);
  let lastWrite: Promise<unknown> = Promise.resolve();

  function write(): Promise<void> {
    for (const [hash, expires] of expiries) if (expires <= clock.wall()) expiries.delete(hash);
    return putFile(fs, file, Buffer.from(JSON.stringify(Object.fromEntries(expiries))));
  }

  return {
    has: (hash) => Promise.resolve(expiries.has(hash)),
    add(hash, expires) {
      expiries.set(hash, expires);
      // Writes take turns, because they share a temporary file.
      const written = lastWrite.then(write, write);
      lastWrite = written;
      return written;
    },
  };
}

async function readExpiries(file: string): Promise<Map<string, number>> {
  try {
    return new Map(Object.entries(v.parse(Expiries, await fs.readFile(file, 'utf8'))));
  } catch (error) {
    if (reasonOf(error) === 'ENOENT') return new Map();
    throw new StoreError(
      'unreadable',
      `${file} cannot be read (${reasonOf(error)}). Delete it, and change INSTRUCTOR_PASSWORD to sign everybody out.`,
    );
  }
}
