import { UNSYNCED_MAX } from '../../shared/recording/read.ts';
import { reasonOf, StoreError, type RecordingLog } from './store.ts';

/** What a log needs of an open file; Node's FileHandle is one. */
export interface LogFile {
  write(
    bytes: Uint8Array,
    offset: number,
    length: number,
    position: number,
  ): Promise<{ bytesWritten: number }>;
  datasync(): Promise<void>;
  truncate(length: number): Promise<void>;
  /** Resolves when the file is still at its place, or again. Not called beside a write. Throws StoreError. */
  verify?(): Promise<void>;
  close(): Promise<void>;
}

/** One recording in one file, a line an entry. `length` is where the last whole line ends. */
export class FileLog implements RecordingLog {
  readonly #file: LogFile;
  readonly #verify: () => Promise<void>;
  #length: number;
  /** Where that begins which no sync has saved yet. */
  #synced: number;
  /** Whether there may be more behind the last whole line. */
  #hasRest = false;
  #broken: string | null = null;

  /** `assure` throws StoreError when this process may not write any more. */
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
    this.#refuseWhenBroken();
    await this.#verify();
    await this.#file.verify?.();
    if (this.#hasRest) await this.#cutBack();
    const bytes = Buffer.from(lines.map((line) => `${line}\n`).join(''));
    this.#hasRest = true;
    try {
      await this.#writeAll(bytes);
    } catch (error) {
      this.#refuseWhenBroken();
      await this.#verify();
      await this.#cutBack();
      throw new StoreError('unwritable', `the recording cannot be written: ${reasonOf(error)}`);
    }
    // A process that was frozen on the way may have lost its folder, and somebody may have deleted the file: then
    // nobody would ever read this line.
    await this.#verify();
    await this.#file.verify?.();
    this.#length += bytes.length;
    this.#hasRest = false;
  }

  async sync(): Promise<void> {
    this.#refuseWhenBroken();
    await this.#save(this.#length);
    await this.#verify();
  }

  async close(): Promise<void> {
    const wasWell = this.#broken === null;
    this.#broken ??= 'the recording is closed';
    try {
      if (wasWell) await this.#file.verify?.();
    } finally {
      await this.#file.close();
    }
  }

  /** Brings everything up to a position to the disk. */
  async #save(end: number): Promise<void> {
    try {
      await this.#file.datasync();
      this.#synced = Math.max(this.#synced, end);
    } catch (error) {
      // The kernel may have dropped the pages it could not write, and would call the next attempt a success.
      throw this.#break(`fsync failed, so recent writes may be lost: ${reasonOf(error)}`);
    }
  }

  /** A full disk takes a part of a write and says so by its length alone; the next write then fails. */
  async #writeAll(bytes: Uint8Array): Promise<void> {
    let written = 0;
    while (written < bytes.length) {
      const position = this.#length + written;
      // Whoever opens the file after a crash writes so much of its end again.
      if (position - this.#synced >= UNSYNCED_MAX) await this.#save(position);
      const length = Math.min(bytes.length - written, this.#synced + UNSYNCED_MAX - position);
      const { bytesWritten } = await this.#file.write(bytes, written, length, position);
      if (bytesWritten === 0) throw new Error('nothing was written');
      written += bytesWritten;
    }
  }

  /** Takes back a line that was written in part, so that the next one does not follow half a line. */
  async #cutBack(): Promise<void> {
    try {
      await this.#file.truncate(this.#length);
      this.#hasRest = false;
      this.#synced = Math.min(this.#synced, this.#length);
    } catch (error) {
      throw this.#break(`a partial write could not be rolled back: ${reasonOf(error)}`);
    }
  }

  #refuseWhenBroken(): void {
    if (this.#broken !== null) throw new StoreError('broken', this.#broken);
  }

  #break(message: string): StoreError {
    this.#broken ??= message;
    return new StoreError('broken', message);
  }
}
