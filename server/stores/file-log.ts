import { UNSYNCED_MAX } from '#shared/recording/read.ts';
import { reasonOf, StoreError, type RecordingLog } from './store.ts';

/** The subset of Node's FileHandle that a log needs. */
export interface LogFile {
  write(
    bytes: Uint8Array,
    offset: number,
    length: number,
    position: number,
  ): Promise<{ bytesWritten: number }>;
  datasync(): Promise<void>;
  truncate(length: number): Promise<void>;
  /**
   * Checks that the file is still at its path, restoring it if possible. Never called during a write. Throws
   * StoreError.
   */
  verify?(): Promise<void>;
  /**
   * Looks at the file's folder, which is safe during a write. The function that it gives is like `verify`, but does
   * nothing if the folder was unchanged since the last check.
   */
  prepareVerify?(): Promise<() => Promise<void>>;
  close(): Promise<void>;
}

/** A recording in an append-only file. `length` is the end of the last complete line. */
export class FileLog implements RecordingLog {
  readonly #file: LogFile;
  readonly #verify: () => Promise<void>;
  #length: number;
  /** The offset of the first unsynced byte. */
  #synced: number;
  /** Whether a partial write may follow the last complete line. */
  #hasPartialWrite = false;
  /** Whether the last write found that the file was not at its path. Nothing is written until it is back. */
  #isMisplaced = false;
  #broken: string | null = null;

  /** `verify` throws StoreError if this process has lost the lock. */
  constructor(file: LogFile, length: number, verify: () => Promise<void>) {
    this.#file = file;
    this.#length = length;
    this.#synced = length;
    this.#verify = verify;
  }

  get length(): number {
    return this.#length;
  }

  async append(lines: readonly string[]): Promise<void> {
    this.#throwIfBroken();
    await this.#verify();
    if (this.#isMisplaced) await this.#file.verify?.();
    this.#isMisplaced = false;
    if (this.#hasPartialWrite) await this.#rollBack();
    const bytes = Buffer.from(lines.map((line) => `${line}\n`).join(''));
    this.#hasPartialWrite = true;
    // Each wait for the disk costs a turn of the event loop, which is long on a busy server.
    const folderCheck = this.#file.prepareVerify?.();
    try {
      await this.#writeAll(bytes);
    } catch (error) {
      this.#throwIfBroken();
      await this.#verify();
      await this.#rollBack();
      throw new StoreError('unwritable', `the recording cannot be written: ${reasonOf(error)}`);
    }
    // If the process froze and lost the lock, or the file is no longer at its path, these lines will never be read.
    await this.#verify();
    try {
      const verifyIfChanged = await folderCheck;
      await verifyIfChanged?.();
    } catch (error) {
      // The lines are refused, so they must be gone when the file is put back.
      this.#isMisplaced = true;
      await this.#verify();
      await this.#rollBack();
      throw error;
    }
    this.#length += bytes.length;
    this.#hasPartialWrite = false;
  }

  async sync(): Promise<void> {
    this.#throwIfBroken();
    await this.#syncTo(this.#length);
    await this.#verify();
  }

  async close(): Promise<void> {
    const wasHealthy = this.#broken === null;
    this.#broken ??= 'the recording is closed';
    try {
      if (wasHealthy) await this.#file.verify?.();
    } finally {
      await this.#file.close();
    }
  }

  /** Syncs the file and marks it as synced up to `end`. */
  async #syncTo(end: number): Promise<void> {
    try {
      await this.#file.datasync();
      this.#synced = Math.max(this.#synced, end);
    } catch (error) {
      // The kernel may have dropped the dirty pages, so a retry could falsely report success.
      throw this.#markBroken(`fsync failed, so recent writes may be lost: ${reasonOf(error)}`);
    }
  }

  /** Loops on short writes. A full disk causes a short write first, and an error only on the next one. */
  async #writeAll(bytes: Uint8Array): Promise<void> {
    let written = 0;
    while (written < bytes.length) {
      const position = this.#length + written;
      // Crash recovery rewrites only the last UNSYNCED_MAX bytes, so no more than that may be unsynced.
      if (position - this.#synced >= UNSYNCED_MAX) await this.#syncTo(position);
      const length = Math.min(bytes.length - written, this.#synced + UNSYNCED_MAX - position);
      const { bytesWritten } = await this.#file.write(bytes, written, length, position);
      if (bytesWritten === 0) throw new Error('nothing was written');
      written += bytesWritten;
    }
  }

  /** Truncates a partial write, so that the next line does not follow half a line. */
  async #rollBack(): Promise<void> {
    try {
      await this.#file.truncate(this.#length);
      this.#hasPartialWrite = false;
      this.#synced = Math.min(this.#synced, this.#length);
    } catch (error) {
      throw this.#markBroken(`a partial write could not be rolled back: ${reasonOf(error)}`);
    }
  }

  #throwIfBroken(): void {
    if (this.#broken !== null) throw new StoreError('broken', this.#broken);
  }

  #markBroken(message: string): StoreError {
    this.#broken ??= message;
    return new StoreError('broken', message);
  }
}
