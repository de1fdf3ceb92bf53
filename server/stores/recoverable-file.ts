import path from 'node:path';
import type { Disk } from './disk.ts';
import type { LogFile } from './file-log.ts';
import { renamePatiently } from './patient-rename.ts';
import { reasonOf, StoreError } from './store.ts';

/** An open file as the disk gives it. */
export type Handle = Awaited<ReturnType<Disk['open']>>;

/** Whoever keeps what belongs beside the file. */
export type FileListener = { returned(): Promise<void>; closed(): void };

const CHUNK_SIZE = 1024 * 1024;

/**
 * The file of a class that goes on. Whoever deletes it, or its whole folder, takes only its name away: while it is
 * open its content is there, and comes back to its place as soon as that can be written.
 */
export class RecoverableFile implements LogFile {
  readonly #disk: Disk;
  readonly #file: string;
  readonly #listener: FileListener;
  #handle: Handle;
  #inode: number;

  constructor(disk: Disk, file: string, handle: Handle, inode: number, listener: FileListener) {
    this.#disk = disk;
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

  /** Resolves when the file is where the next start will look for it. Throws StoreError. */
  async verify(): Promise<void> {
    const there = await inodeAt(this.#disk, this.#file);
    if (there === this.#inode) return;
    const ours = await this.#handle.stat().catch(() => null);
    // Some network file systems number a file anew.
    if (there !== null && ours?.ino === there) {
      this.#inode = there;
      return;
    }
    if (there !== null) {
      const name = path.basename(this.#file);
      throw lost(
        `${name} was replaced by another file: move that file away and the class will write its own again`,
      );
    }
    if (ours === null) throw lost('the recording was deleted');
    if (ours.nlink > 0) throw lost('the recording was moved, or its disk was unmounted: put it back');
    try {
      // Our handle is all that is left of the file: it stays open until the copy has the name.
      await this.#replaceWithCopy(() => Promise.resolve());
      await this.#listener.returned();
    } catch (error) {
      throw lost(`the recording was deleted, and cannot be recreated: ${reasonOf(error)}`);
    }
  }

  /** Puts a copy into the file's place and goes on with that. Whoever still has the old one open writes to nobody. */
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
      await renamePatiently(this.#disk, copy, this.#file);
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
    throw lost(`the recording is not accessible: ${reasonOf(error)}`);
  }
}

export async function writeWhole(file: LogFile, bytes: Uint8Array, at: number): Promise<void> {
  for (let done = 0; done < bytes.length;) {
    const { bytesWritten } = await file.write(bytes, done, bytes.length - done, at + done);
    if (bytesWritten === 0) throw new Error('nothing was written');
    done += bytesWritten;
  }
}

function lost(message: string): StoreError {
  return new StoreError('unwritable', message);
}
