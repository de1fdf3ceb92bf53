import fs from 'node:fs/promises';
import path from 'node:path';
import { newSecret } from '../secrets.ts';
import {
  beatLine,
  describeThis,
  entryFile,
  isRunning,
  machineMs,
  namesAt,
  parseEntry,
  placeOfThis,
  type Entry,
  type Holder,
  type Place,
} from './lock-entry.ts';
import { beat, LockHeartbeat, SURE_MS } from './lock-heartbeat.ts';
import { reasonOf, StoreError } from './store.ts';

/** Silence after which a server on this machine counts as dead, and one on another, whose disk may stall. */
const SILENT_HERE_MS = 1500;
const SILENT_AWAY_MS = 4000;
const LOOK_EVERY_MS = 50;
const GIVE_WAY_MS = 5;

/** A folder that this process alone writes to. */
export interface FolderLock {
  /** Resolves when the folder is still ours, for some moments at least. Throws StoreError when it is not. */
  verify(): Promise<void>;
  /** Whether the one before may be frozen and not dead, with a write still under way. */
  readonly tookFromSilent: boolean;
  release(): Promise<void>;
}

/**
 * Keeps a second server out of a folder: two that append to the same recordings would tear both. Throws
 * StoreError naming the one that is there.
 */
export async function lockFolder(folder: string): Promise<FolderLock> {
  const place = await placeOfThis();
  const taken = await takeFolder(folder, place);
  return new AcquiredLock(folder, place, taken, await fs.open(taken.file, 'r'));
}

class AcquiredLock implements FolderLock {
  readonly #folder: string;
  readonly #place: Place;
  #taken: Taken;
  /** Still tells about our file when its name is gone: whoever took over has left a mark in it. */
  #open: fs.FileHandle;
  #heartbeat: LockHeartbeat;
  #looking: Promise<void> | null = null;

  constructor(folder: string, place: Place, taken: Taken, open: fs.FileHandle) {
    this.#folder = folder;
    this.#place = place;
    this.#taken = taken;
    this.#open = open;
    this.#heartbeat = new LockHeartbeat(taken.file, taken.at);
  }

  get tookFromSilent(): boolean {
    return this.#taken.fromSilent;
  }

  async verify(): Promise<void> {
    if (this.#heartbeat.isFresh) return;
    await (this.#looking ??= this.#look().finally(() => (this.#looking = null)));
  }

  async release(): Promise<void> {
    await this.#heartbeat.stop();
    await this.#open.close();
    await fs.rm(this.#taken.file, { force: true });
  }

  async #look(): Promise<void> {
    try {
      await this.#heartbeat.beat();
    } catch (error) {
      const why =
        reasonOf(error) === 'ENOENT' ? await this.#whyGone() : `cannot be written: ${reasonOf(error)}`;
      if (why !== null) throw new StoreError('unwritable', `${this.#folder} ${why}`);
      await this.#takeAgain().catch((again: unknown) => {
        // Not for good: somebody may stop the other server, or give this one its rights back.
        const text =
          again instanceof StoreError
            ? again.message
            : `${this.#folder} was deleted, and the new one cannot be written: ${reasonOf(again)}`;
        throw new StoreError('unwritable', text);
      });
    }
  }

  /** Null when the folder was emptied, or deleted and made again, and nobody else has it. */
  async #whyGone(): Promise<string | null> {
    const { buffer } = await this.#open.read(Buffer.alloc(1), 0, 1, 0);
    if (buffer.toString() === TAKEN) {
      return 'was taken over by another server, so this one has stopped writing: stop one of the two';
    }
    if ((await this.#open.stat()).nlink > 0) return 'was moved, or its disk was unmounted: put it back';
    const missing = await fs.stat(this.#folder).then(() => null, reasonOf);
    if (missing === null) return null;
    return missing === 'ENOENT'
      ? 'was deleted: create it again and the classes will resume'
      : `is not accessible: ${missing}`;
  }

  async #takeAgain(): Promise<void> {
    const taken = await takeFolder(this.#folder, this.#place);
    await Promise.all([this.#heartbeat.stop(), this.#open.close()]);
    this.#open = await fs.open(taken.file, 'r');
    this.#heartbeat = new LockHeartbeat(taken.file, taken.at);
    this.#taken = taken;
  }
}

/** Overwrites the first character of a file that is taken away. */
const TAKEN = 'x';

/** A server's own file at a folder, and where in it the line with its signs of life begins. */
export type Taken = { readonly file: string; readonly at: number; readonly fromSilent: boolean };

/**
 * Announces itself under a name that was never there before, and only then looks who else is. So of two that
 * start at once at least one sees the other, and the greater name gives way. A file of somebody dead can be
 * removed at any time, also late: its name will not be another's.
 */
export async function takeFolder(folder: string, place: Place): Promise<Taken> {
  const name = newSecret(16);
  const file = entryFile(folder, name);
  const first = `${JSON.stringify(await describeThis(place))}\n`;
  const taken = { file, at: Buffer.byteLength(first), fromSilent: false };
  await fs.writeFile(file, first + beatLine(false, machineMs()), { flag: 'wx' });
  try {
    await removeOldLock(folder, place);
    let fromSilent = false;
    for (;;) {
      const others = (await namesAt(folder)).filter((other) => other !== name);
      if (others.length === 0) break;
      for (const other of others) {
        const status = await entryStatusOf(entryFile(folder, other), place, taken);
        if (status === 'silent') fromSilent = true;
        if (status === 'dead' || status === 'silent') await takeAway(entryFile(folder, other));
        if (typeof status === 'string') continue;
        if (status.serves || name > other) throw inUse(folder, status.holder, place);
        // It saw this one, too, and is about to give way; or it was first, and is about to serve.
        await pause(taken, GIVE_WAY_MS);
      }
    }
    // One that was frozen and wakes now still believes for so long that it may write.
    for (const end = machineMs() + 2 * SURE_MS; fromSilent && machineMs() < end;) await pause(taken);
    await beat(file, taken.at, true);
    return { ...taken, fromSilent };
  } catch (error) {
    await fs.rm(file, { force: true });
    if (error instanceof StoreError || reasonOf(error) !== 'ENOENT') throw error;
    throw new StoreError('broken', `DATA_DIR: another server locked ${folder} while this one was starting.`);
  }
}

/** Removes a server's file and leaves a mark for it, should it wake up. */
async function takeAway(file: string): Promise<void> {
  const handle = await fs.open(file, 'r+').catch(() => null);
  await fs.rm(file, { force: true });
  await handle?.write(TAKEN, 0);
  await handle?.close();
}

/** Waits a moment, and shows whoever looks that somebody lives here. */
async function pause(mine: Taken, ms = LOOK_EVERY_MS): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, ms));
  await beat(mine.file, mine.at, false);
}

/**
 * What has become of another server. Where its process number means nothing here, its file tells: it changes
 * as long as the server lives. Clocks are compared only within one machine.
 */
async function entryStatusOf(
  file: string,
  place: Place,
  mine: Taken,
): Promise<Entry | 'dead' | 'silent' | 'gone'> {
  const began = machineMs();
  let seen: string | null = null;
  for (;;) {
    const text = await readText(file);
    if (text === null) return 'gone';
    const entry = parseEntry(text);
    const running = entry === null ? null : await isRunning(entry.holder, place);
    if (running === false) return 'dead';
    if (entry !== null && (running === true || (seen !== null && seen !== text))) return entry;
    const isHere = entry?.holder.machine === place.machine;
    const silentSince = isHere ? Math.min(began, entry.beat) : began;
    if (machineMs() - silentSince >= (isHere ? SILENT_HERE_MS : SILENT_AWAY_MS)) return 'silent';
    seen = text;
    await pause(mine);
  }
}

/** Servers of the first version kept one file for all, and their process number alone tells about them. */
async function removeOldLock(folder: string, place: Place): Promise<void> {
  const file = path.join(folder, 'lock');
  const text = await readText(file);
  if (text === null) return;
  const entry = parseEntry(text);
  const { machine, processes } = place;
  if (entry !== null && (await isRunning({ ...entry.holder, machine, processes }, place)) !== false) {
    throw inUse(folder, entry.holder, place);
  }
  await fs.rm(file, { force: true });
}

async function readText(file: string): Promise<string | null> {
  try {
    return await fs.readFile(file, 'utf8');
  } catch (error) {
    if (reasonOf(error) === 'ENOENT') return null;
    throw error;
  }
}

function inUse(folder: string, holder: Holder, place: Place): StoreError {
  const { pid, host, machine, processes, since } = holder;
  const isNear = host === '' || (machine === place.machine && processes === place.processes);
  const where = isNear ? '' : ` on ${host}, another container or machine${since && `, since ${since}`}`;
  const message = `DATA_DIR: ${folder} is locked by process ${pid}${where}. Stop that server or choose another folder.`;
  return new StoreError('broken', message);
}
