import fs from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { newSecret } from '#server/base/secrets.ts';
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
  type ProcessLocation,
} from './lock-entry.ts';
import { beat, LockHeartbeat, HEARTBEAT_VALID_MS } from './lock-heartbeat.ts';
import { reasonOf, StoreError } from './store.ts';

/** Heartbeat timeouts for a server on this machine, and for one on another, whose disk may stall. */
const LOCAL_TIMEOUT_MS = 1500;
const REMOTE_TIMEOUT_MS = 4000;
const POLL_EVERY_MS = 50;
const BACK_OFF_MS = 5;

/** Exclusive write access to a folder. */
export interface FolderLock {
  /** Resolves if the lock is held and cannot be taken over immediately. Otherwise throws StoreError. */
  verify(): Promise<void>;
  /** Whether the previous holder timed out. It may only be frozen, with a write in progress. */
  readonly tookFromSilent: boolean;
  release(): Promise<void>;
}

/**
 * Locks a folder, because two servers appending to the same recordings would corrupt them. Throws a StoreError that
 * names the current holder.
 */
export async function lockFolder(folder: string): Promise<FolderLock> {
  const place = await placeOfThis();
  const lockFile = await acquireLockFile(folder, place);
  return new AcquiredLock(folder, place, lockFile, await fs.open(lockFile.file, 'r'));
}

class AcquiredLock implements FolderLock {
  readonly #folder: string;
  readonly #place: ProcessLocation;
  #lockFile: Taken;
  /** Keeps the lock file readable after it is unlinked, to find the mark that a takeover leaves. */
  #handle: fs.FileHandle;
  #heartbeat: LockHeartbeat;
  #pendingCheck: Promise<void> | null = null;

  constructor(folder: string, place: ProcessLocation, lockFile: Taken, lockHandle: fs.FileHandle) {
    this.#folder = folder;
    this.#place = place;
    this.#lockFile = lockFile;
    this.#handle = lockHandle;
    this.#heartbeat = new LockHeartbeat(lockFile.file, lockFile.at);
  }

  get tookFromSilent(): boolean {
    return this.#lockFile.fromSilent;
  }

  async verify(): Promise<void> {
    if (this.#heartbeat.isFresh) return;
    await (this.#pendingCheck ??= this.#check().finally(() => (this.#pendingCheck = null)));
  }

  async release(): Promise<void> {
    await this.#heartbeat.stop();
    await this.#handle.close();
    await fs.rm(this.#lockFile.file, { force: true });
  }

  async #check(): Promise<void> {
    try {
      await this.#heartbeat.beat();
    } catch (error) {
      const why =
        reasonOf(error) === 'ENOENT' ? await this.#whyGone() : `cannot be written: ${reasonOf(error)}`;
      if (why !== null) throw new StoreError('unwritable', `${this.#folder} ${why}`);
      await this.#reacquire().catch((retryError: unknown) => {
        // Recoverable: the operator may stop the other server or fix the permissions.
        const text =
          retryError instanceof StoreError
            ? retryError.message
            : `${this.#folder} was deleted, and the new one cannot be written: ${reasonOf(retryError)}`;
        throw new StoreError('unwritable', text);
      });
    }
  }

  /** Why the lock file is missing. Null if the folder was only emptied or recreated, so it can be locked again. */
  async #whyGone(): Promise<string | null> {
    const { buffer } = await this.#handle.read(Buffer.alloc(1), 0, 1, 0);
    if (buffer.toString() === TAKEOVER_MARK) {
      return 'was taken over by another server, so this one has stopped writing: stop one of the two';
    }
    if ((await this.#handle.stat()).nlink > 0) return 'was moved, or its disk was unmounted: put it back';
    const missing = await fs.stat(this.#folder).then(() => null, reasonOf);
    if (missing === null) return null;
    return missing === 'ENOENT'
      ? 'was deleted: create it again and the classes will resume'
      : `is not accessible: ${missing}`;
  }

  async #reacquire(): Promise<void> {
    const lockFile = await acquireLockFile(this.#folder, this.#place);
    await Promise.all([this.#heartbeat.stop(), this.#handle.close()]);
    this.#handle = await fs.open(lockFile.file, 'r');
    this.#heartbeat = new LockHeartbeat(lockFile.file, lockFile.at);
    this.#lockFile = lockFile;
  }
}

/** Overwrites the first byte of a lock file on takeover. */
const TAKEOVER_MARK = 'x';

/** A server's own lock file. `at`: the offset of its heartbeat line. `fromSilent`: the last holder timed out. */
export type Taken = { readonly file: string; readonly at: number; readonly fromSilent: boolean };

/**
 * Creates a lock file with a unique name, and only then lists the others. Of two servers that start together, at least
 * one therefore sees the other, and the one with the greater name backs off. Names are never reused, so it is always
 * safe to delete a dead server's file.
 */
export async function acquireLockFile(folder: string, place: ProcessLocation): Promise<Taken> {
  const name = newSecret(16);
  const file = entryFile(folder, name);
  const first = `${JSON.stringify(await describeThis(place))}\n`;
  const lockFile = { file, at: Buffer.byteLength(first), fromSilent: false };
  try {
    // On a full disk this leaves an empty file.
    await fs.writeFile(file, first + beatLine(false, machineMs()), { flag: 'wx' });
    await removeOldLock(folder, place);
    let fromSilent = false;
    for (;;) {
      const others = (await namesAt(folder)).filter((other) => other !== name);
      if (others.length === 0) break;
      for (const other of others) {
        const status = await entryStatusOf(entryFile(folder, other), place, () => sleepAndBeat(lockFile));
        if (status === 'silent') fromSilent = true;
        if (status === 'dead' || status === 'silent') await evict(entryFile(folder, other));
        if (typeof status === 'string') continue;
        if (status.serves || name > other) throw inUse(folder, status.holder, place);
        // The other server is about to back off or, if it did not see this one, to start serving.
        await sleepAndBeat(lockFile, BACK_OFF_MS);
      }
    }
    // A frozen holder that wakes now may still trust its last heartbeat, so wait that out.
    for (const end = machineMs() + 2 * HEARTBEAT_VALID_MS; fromSilent && machineMs() < end;)
      await sleepAndBeat(lockFile);
    await beat(file, lockFile.at, true);
    return { ...lockFile, fromSilent };
  } catch (error) {
    await fs.rm(file, { force: true }).catch(() => undefined);
    if (error instanceof StoreError || reasonOf(error) !== 'ENOENT') throw error;
    throw new StoreError('broken', `DATA_DIR: another server locked ${folder} while this one was starting.`);
  }
}

/** Throws a StoreError that names the holder, if a live server has locked the folder. It needs no free space. */
export async function checkNoHolder(folder: string): Promise<void> {
  const place = await placeOfThis();
  for (const name of await namesAt(folder)) {
    const status = await entryStatusOf(entryFile(folder, name), place, () => sleep(POLL_EVERY_MS));
    if (typeof status !== 'string') throw inUse(folder, status.holder, place);
    if (status !== 'silent') continue;
    // As in a takeover, a frozen holder must not write when it wakes.
    await evict(entryFile(folder, name));
    await sleep(2 * HEARTBEAT_VALID_MS);
  }
}

/** Deletes another server's lock file, and marks it in case that server wakes up. */
async function evict(file: string): Promise<void> {
  const handle = await fs.open(file, 'r+').catch(() => null);
  await fs.rm(file, { force: true });
  await handle?.write(TAKEOVER_MARK, 0);
  await handle?.close();
}

/** Sleeps, then writes a heartbeat so that other servers see that this one is alive. */
async function sleepAndBeat(ownLock: Taken, ms = POLL_EVERY_MS): Promise<void> {
  await sleep(ms);
  await beat(ownLock.file, ownLock.at, false);
}

/**
 * Determines whether another server is alive: by its PID if that is meaningful here, otherwise by whether its heartbeat
 * changes. Clocks are compared only within one machine.
 */
async function entryStatusOf(
  file: string,
  place: ProcessLocation,
  pause: () => Promise<void>,
): Promise<Entry | 'dead' | 'silent' | 'gone'> {
  const startedAt = machineMs();
  let seen: string | null = null;
  for (;;) {
    const text = await readText(file);
    if (text === null) return 'gone';
    const entry = parseEntry(text);
    const running = entry === null ? null : await isRunning(entry.holder, place);
    if (running === false) return 'dead';
    if (entry !== null && (running === true || (seen !== null && seen !== text))) return entry;
    const isHere = entry?.holder.machine === place.machine;
    const silentSince = isHere ? Math.min(startedAt, entry.beat) : startedAt;
    if (machineMs() - silentSince >= (isHere ? LOCAL_TIMEOUT_MS : REMOTE_TIMEOUT_MS)) return 'silent';
    seen = text;
    await pause();
  }
}

/** The first version used a single `lock` file, with a PID and no heartbeat. */
async function removeOldLock(folder: string, place: ProcessLocation): Promise<void> {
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

function inUse(folder: string, holder: Holder, place: ProcessLocation): StoreError {
  const { pid, host, machine, processes, since } = holder;
  const isLocal = host === '' || (machine === place.machine && processes === place.processes);
  const where = isLocal ? '' : ` on ${host}, another container or machine${since && `, since ${since}`}`;
  const message = `DATA_DIR: ${folder} is locked by process ${pid}${where}. Stop that server or choose another folder.`;
  return new StoreError('broken', message);
}
