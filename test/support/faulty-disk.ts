import fs from 'node:fs/promises';
import type { Disk } from '#server/stores/disk.ts';

/** What the next call of a kind does instead of its work. */
export type DiskFault = 'ENOSPC' | 'EIO' | 'EMFILE' | 'EPERM' | 'EROFS' | 'EACCES' | 'short';

/**
 * The real disk, but it can be told to fail: always for a kind of call, or at the n-th call of any kind.
 * A full disk takes a part of a write and says so by its length alone. It can be slow as well.
 */
export class FaultyDisk {
  /** Calls by kind that fail as long as they stand here. */
  readonly failing = new Map<string, DiskFault>();
  /** Ends of names of files that this user may not read. */
  readonly unreadable = new Set<string>();
  calls = 0;
  /** Bytes that were to be written. */
  written = 0;
  failAt: number | null = null;
  failWith: DiskFault = 'EIO';
  /** Called before each call has its effect: the files are then as a kill at this moment leaves them. */
  onCall: (() => void) | null = null;

  /** What writes of a text wait for before they do their work. */
  #held: { readonly text: string; readonly released: Promise<void> } | null = null;
  /** Whether a write has come that waits. */
  isHolding = false;

  /** Lets writes wait that have a text in them, until the function that it returns is called. */
  hold(text = ''): () => void {
    let release = (): void => undefined;
    this.#held = { text, released: new Promise((resolve) => (release = resolve)) };
    return () => {
      this.#held = null;
      release();
    };
  }

  readonly disk: Disk = {
    open: (file, flags) =>
      this.#do('open', async () => {
        this.#refuseUnreadable(file);
        return this.#wrap(await fs.open(file, flags));
      }),
    readFile: (async (file: string) => {
      this.#refuseUnreadable(file);
      return fs.readFile(file);
    }) as Disk['readFile'],
    rename: (from, to) => this.#do('rename', () => fs.rename(from, to)),
    rm: (file, options) => fs.rm(file, options),
    readdir: ((folder: string) => this.#do('readdir', () => fs.readdir(folder))) as Disk['readdir'],
    stat: ((file: string) => fs.stat(file)) as Disk['stat'],
    statfs: fs.statfs,
    rmdir: (folder) => this.#do('rmdir', () => fs.rmdir(folder)),
    utimes: (file, accessed, written) => this.#do('utimes', () => fs.utimes(file, accessed, written)),
    mkdir: ((folder: string, options: { recursive: true }) => fs.mkdir(folder, options)) as Disk['mkdir'],
  };

  #wrap(handle: fs.FileHandle): Awaited<ReturnType<Disk['open']>> {
    return {
      write: async (bytes, offset, length, position) => {
        this.written += length;
        const fault = this.#faultOf('write');
        if (fault === 'short') {
          // The first part fits; the next call finds the disk full.
          this.failing.set('write', 'ENOSPC');
          const { bytesWritten } = await handle.write(bytes, offset, Math.ceil(length / 2), position);
          return { bytesWritten };
        }
        if (fault !== null) throw error(fault);
        if (this.#held !== null && Buffer.from(bytes).includes(this.#held.text)) {
          this.isHolding = true;
          await this.#held.released;
        }
        return handle.write(bytes, offset, length, position);
      },
      datasync: () => this.#do('datasync', () => handle.datasync()),
      sync: () => this.#do('sync', () => handle.sync()),
      truncate: (length) => this.#do('truncate', () => handle.truncate(length)),
      close: () => handle.close(),
      stat: handle.stat.bind(handle),
      read: handle.read.bind(handle),
      createReadStream: handle.createReadStream.bind(handle),
    };
  }

  async #do<T>(kind: string, work: () => Promise<T>): Promise<T> {
    const fault = this.#faultOf(kind);
    if (fault !== null) throw error(fault);
    return work();
  }

  #refuseUnreadable(file: string): void {
    if ([...this.unreadable].some((end) => file.endsWith(end))) throw error('EACCES');
  }

  #faultOf(kind: string): DiskFault | null {
    this.calls++;
    this.onCall?.();
    if (this.failAt === this.calls) return this.failWith;
    return this.failing.get(kind) ?? null;
  }
}

function error(fault: DiskFault): Error {
  const code = fault === 'short' ? 'ENOSPC' : fault;
  return Object.assign(new Error(`${code}: by the test`), { code });
}
