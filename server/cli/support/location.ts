import { existsSync } from 'node:fs';
import path from 'node:path';
import { codeIn, isNewer, isTorn, parseClassroomFile } from '#server/classrooms/state/file-format.ts';
import { ConfigError, readConfig } from '#server/config.ts';
import { makePrivate } from '#server/stores/private-folder.ts';
import { describeRedis, redisUrlFault } from '#server/stores/redis-url.ts';
import { StoreError } from '#server/stores/store.ts';
import { placeInFolder, type FolderAccess } from '#server/stores/transfer/folder-place.ts';
import type { PeopleReader, TransferEndpoint } from '#server/stores/transfer/place.ts';
import { placeInRedis } from '#server/stores/transfer/redis-place.ts';
import { ProgramError } from './program.ts';

/** Where a command finds or puts classes. */
export type Location = { readonly folder: string } | { readonly redis: string };

export const PEOPLE: PeopleReader = {
  codeIn,
  summarize(people, classroom) {
    const state = parseClassroomFile(people, classroom);
    if (state === null)
      return {
        fault: isNewer(people) ? 'was written by a newer version, which is needed to check it' : 'is damaged',
        isNewer: isNewer(people),
      };
    const confirmed = [...state.students.values()].filter(({ ref }) => ref === null);
    return {
      recordings: state.acts.flatMap(({ clusters }) => clusters),
      joinedIn: confirmed.flatMap(({ places }) => places[0]?.cluster ?? []),
      isTorn: isTorn(people),
    };
  },
};

/** The options with which a command is told the server's store. */
export const STORE_OPTIONS = { data: { type: 'string' }, redis: { type: 'string' } } as const;

/** SCHEME://…, HOST:PORT or USER:PASSWORD@HOST. A single letter before the colon is a Windows drive. */
const ADDRESS = /^[a-z][\w+.-]+:\/|^(?:[\w.-]{2,}|\[[\da-f:]+\]):\d+(?:\/\d*)?$|^(?:[\w.-]{2,})?:.*@/i;

/** A folder or a Redis URL. `name`: the argument, for messages, which never quote an address: it may hold a password. */
export function parseLocation(text: string, name: string): Location {
  if (!ADDRESS.test(text)) return { folder: text };
  const fault = redisUrlFault(text);
  if (fault === null) return { redis: text };
  throw new ProgramError(
    2,
    `${name} looks like a network address, so it ${fault}. For a folder, start with ./`,
  );
}

export function parseFolder(text: string, name: string): string {
  if (text === '' || ADDRESS.test(text))
    throw new ProgramError(2, `${name} must be a folder, such as ./backup`);
  return text;
}

/** The store that the options name, or else the one that a server would use in this environment. */
export function storeLocation({
  data,
  redis,
}: {
  readonly data?: string;
  readonly redis?: string;
}): Location {
  if (data !== undefined && redis !== undefined)
    throw new ProgramError(2, 'Use --data or --redis, not both.');
  if (data !== undefined) return { folder: parseFolder(data, '--data') };
  if (redis !== undefined) {
    const fault = redisUrlFault(redis);
    if (fault === null) return { redis };
    throw new ProgramError(2, `--redis ${fault}`);
  }
  const { REDIS_URL, DATA_DIR } = process.env;
  const config = readConfig({ REDIS_URL, DATA_DIR });
  return config.REDIS_URL === undefined ? { folder: config.DATA_DIR } : { redis: config.REDIS_URL };
}

export function describeLocation(location: Location): string {
  return 'redis' in location ? describeRedis(location.redis) : path.resolve(location.folder);
}

type Use = {
  /** A source must exist, and is not checked for durability. */
  readonly role: 'source' | 'target';
  readonly folderAccess: FolderAccess;
  readonly isUnchecked?: boolean | undefined;
  /** Set if a class file is written although this is a source. */
  readonly writesClass?: boolean;
};

/** Opens a location for the time of a task. */
export async function withPlace<T>(
  location: Location,
  use: Use,
  task: (place: TransferEndpoint) => Promise<T>,
): Promise<T> {
  const place = await open(location, use);
  try {
    return await task(place);
  } finally {
    await place.store.close();
  }
}

async function open(
  location: Location,
  { role, folderAccess, isUnchecked, writesClass }: Use,
): Promise<TransferEndpoint> {
  if ('folder' in location) {
    if (role === 'source' && !existsSync(location.folder))
      throw new ProgramError(2, `${location.folder}: no such folder`);
    const place = await placeInFolder(location.folder, folderAccess);
    const isWritten = writesClass === true || (role === 'target' && folderAccess !== 'read-only');
    const warning = isWritten ? await makePrivate(location.folder) : null;
    if (warning !== null) console.error(warning);
    return place;
  }
  const mayLoseData = isUnchecked === true || process.env['REDIS_UNCHECKED'] === 'yes';
  try {
    return await placeInRedis(location.redis, role === 'target' && mayLoseData ? 'unchecked' : role);
  } catch (error) {
    throw new ProgramError(2, `${describeRedis(location.redis)}: ${(error as Error).message}`);
  }
}

/** Turns what a store or a setting can do wrong into the message and exit status of a command. */
export async function reportingStoreErrors<T>(task: () => Promise<T>): Promise<T> {
  try {
    return await task();
  } catch (error) {
    if (error instanceof StoreError || error instanceof ConfigError) throw new ProgramError(2, error.message);
    throw error;
  }
}
