import path from 'node:path';
import type { Disk } from './disk.ts';
import type { LogFile } from './file-log.ts';
import type { FolderVersion } from './folder-version.ts';
import { renameWithRetry } from './rename-with-retry.ts';
import { reasonOf, StoreError } from './store.ts';

export type Handle = Awaited<ReturnType<Disk['open']>>;

/** `returned` is called after a deleted file has been restored, so that related files can be restored too. */
export type FileListener = { returned(): Promise<void>; closed(): void };

const CHUNK_SIZE = 1024 * 1024;

/**
 * An open recording that survives deletion. Deleting the file or its folder only unlinks it, so its content is copied
 * back from the open handle as soon as the path is writable.
 */
export class RecoverableFile implements LogFile {
  readonly #disk: Disk;
  readonly #folder: FolderVersion;
  readonly #file: string;
  readonly #listener: FileListener;
  #handle: Handle;
  #inode: number;
  /** The folder's version when the file was last found at its path. */
  #verifiedAt: string | null = null;

  constructor(
    disk: Disk,
    folder: FolderVersion,
    file: string,
    handle: Handle,
    inode: number,
    listener: FileListener,
  ) {
    this.#disk = disk;
    this.#folder = folder;
    this.#file = file;
    this.#handle = handle;
    this.#inode = inode;
    this.#listener = listener;
  }

  write(bytes: Uint8Array, offset: number, length: number, at: number): Promise<{ bytesWritten: number }> {
    return this.#handle.write(bytes, offset, length, at);
  }

  datasync(): Promise<void> {
    return this.#handle.datasync();
  }

  truncate(length: number): Promise<void> {
    return this.#handle.truncate(length);
  }

  close(): Promise<void> {
    this.#listener.closed();
    return this.#handle.close();
  }

  async prepareVerify(): Promise<() => Promise<void>> {
    const version = await this.#folder.read();
    return async () => {
      if (version !== null && version === this.#verifiedAt) return;
      await this.verify();
      this.#verifiedAt = version;
    };
  }

  /** Checks that the file is at its path, and restores it if it was deleted. Throws StoreError. */
  async verify(): Promise<void> {
    const inodeAtPath = await inodeAt(this.#disk, this.#file);
    if (inodeAtPath === this.#inode) return;
    const handleStat = await this.#handle.stat().catch(() => null);
    // Some network file systems change inode numbers.
    if (inodeAtPath !== null && handleStat?.ino === inodeAtPath) {
      this.#inode = inodeAtPath;
      return;
    }
    if (inodeAtPath !== null) {
      const name = path.basename(this.#file);
      throw unwritableError(
        `${name} was replaced by another file: move that file away and the class will write its own again`,
      );
    }
    if (handleStat === null) throw unwritableError('the recording was deleted');
    if (handleStat.nlink > 0)
      throw unwritableError('the recording was moved, or its disk was unmounted: put it back');
    try {
      // The handle is the only reference to the data, so it stays open until the copy is renamed.
      await this.#replaceWithCopy(() => Promise.resolve());
      await this.#listener.returned();
    } catch (error) {
      throw unwritableError(`the recording was deleted, and cannot be recreated: ${reasonOf(error)}`);
    }
  }

  /** Replaces the file with a copy, so that writes through another process's old handle have no effect. */
  renew(): Promise<void> {
    // Windows cannot rename over a file that is open.
    return this.#replaceWithCopy(() => this.#handle.close());
  }

  async #replaceWithCopy(beforeRename: () => Promise<void>): Promise<void> {
    const old = this.#handle;
    const copy = `${this.#file}.tmp`;
    const handle = await this.#disk.open(copy, 'w+');
    try {
      const chunk = Buffer.alloc(CHUNK_SIZE);
      for (let at = 0; ;) {
        const { bytesRead } = await old.read(chunk, 0, CHUNK_SIZE, at);
        if (bytesRead === 0) break;
        await writeWhole(handle, chunk.subarray(0, bytesRead), at);
        at += bytesRead;
      }
      await handle.datasync();
      await beforeRename();
      await renameWithRetry(this.#disk, copy, this.#file);
      this.#inode = (await this.#disk.stat(this.#file)).ino;
    } catch (error) {
      await handle.close().catch(() => undefined);
      await this.#disk.rm(copy, { force: true }).catch(() => undefined);
      throw error;
    }
    this.#handle = handle;
    await old.close();
  }
}

/** Null when there is no such file. */
async function inodeAt(disk: Disk, file: string): Promise<number | null> {
  try {
    return (await disk.stat(file)).ino;
  } catch (error) {
    if (reasonOf(error) === 'ENOENT') return null;
    throw unwritableError(`the recording is not accessible: ${reasonOf(error)}`);
  }
}

export async function writeWhole(file: LogFile, bytes: Uint8Array, at: number): Promise<void> {
  for (let done = 0; done < bytes.length;) {
    const { bytesWritten } = await file.write(bytes, done, bytes.length - done, at + done);
    if (bytesWritten === 0) throw new Error('nothing was written');
    done += bytesWritten;
  }
}

function unwritableError(message: string): StoreError {
  return new StoreError('unwritable', message);
}
