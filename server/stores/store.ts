import type { RecordingPosition, RecordingReadResult } from '#shared/recording/read.ts';

/**
 * Storage for recordings. Failures throw StoreError. Every store is tested for these guarantees:
 *
 * S1 Acknowledged appends survive a process kill, in order and exactly once.
 * S2 Appends covered by an acknowledged `sync` survive a power failure.
 * S3 A failed `append` leaves nothing behind: the next one follows the last good line.
 * S4 After a failed `sync` the log rejects all writes: what reached the disk is unknown, and a retry could falsely
 *    report success.
 * S5 A recording has one writer at a time. A process that has lost ownership, say while frozen, cannot write.
 * S6 A side file (the classroom file) is replaced atomically. Only a line that was being appended may be incomplete.
 * S7 Reading a recording from a later position still detects corruption before that position.
 */
export interface Store {
  /** The recordings, most recently written first. With `ids`, only those: the cost then does not depend on the others. */
  list(ids?: readonly string[]): Promise<StoredRecording[]>;
  /** Creates a recording. Resolves when its first lines are durable. */
  create(id: string, lines: readonly string[]): Promise<RecordingLog>;
  /** Opens a recording for appending; undefined if it does not exist. */
  open(id: string, how?: OpenOptions): Promise<OpenedRecording | undefined>;
  /** The first line of a recording as text, or undefined. */
  firstLine(id: string): Promise<string | undefined>;
  /** The recording's bytes from the start, for a download; undefined when there is none. */
  read(
    id: string,
    bytesMax: number | null,
  ): Promise<{ size: number; bytes: AsyncIterable<Uint8Array> } | undefined>;
  /** Reads the side file: the classroom file, which all recordings of a classroom share. */
  readSide(id: string): Promise<string | undefined>;
  writeSide(id: string, text: string): Promise<void>;
  /**
   * Appends a line to a side file that this process has written, as durably as `writeSide`. `at`: its expected length
   * in bytes, counting a newline after each write. Returns false, without writing, if it is missing or its length
   * differs.
   */
  appendSide(id: string, line: string, at: number): Promise<boolean>;
  /** The recording's restart snapshot; undefined if there is none. */
  readSnapshot(id: string): Promise<string | undefined>;
  /** Replaces the restart snapshot, or deletes it if `lines` is null. */
  writeSnapshot(id: string, lines: readonly string[] | null): Promise<void>;
  /** A version string that changes when the recording or its side file is modified, moved or given new permissions. */
  stamp(id: string): Promise<string>;
  /** Deletes a recording and its restart snapshot and, if `withSide`, the side file. */
  remove(id: string, withSide: boolean): Promise<void>;
  readonly aside: Aside;
  /**
   * Call it after erasing names or deleting recordings. A store that logs its writes then clears them from that log,
   * within about a minute. False if it cannot. Never throws.
   */
  purgeErased?(): Promise<boolean>;
  /** Whether another program has restored a class since the last call. Only for a store that has no index of codes. */
  takeRestoreNotice?(): Promise<boolean>;
  /** The listener gets the reason when the store becomes unwritable, even while idle, and null when it recovers. */
  onProblem?(listener: (reason: string | null) => void): void;
  close(): Promise<void>;
}

/**
 * Expired recordings that await deletion. The store does not list or open them, but an operator can restore them. Times
 * are Unix milliseconds.
 */
export interface Aside {
  /**
   * Sets a recording aside. `side`: what happens to the classroom file. After a crash the recording is either active
   * with its old modification time, or set aside as of `now`.
   */
  put(id: string, side: 'with it' | 'deleted' | 'stays', now: number): Promise<void>;
  /** `touched` is when the recording was set aside. `ids`: as in `Store.list`. */
  list(ids?: readonly string[]): Promise<Pick<StoredRecording, 'id' | 'touched'>[]>;
  /** The classroom file that was set aside with a class. */
  readSide(id: string): Promise<string | undefined>;
  /** Makes a recording active again, with `now` as its modification time. */
  restore(id: string, now: number): Promise<void>;
  remove(id: string): Promise<void>;
  /** Sets an active recording's modification time, which restarts its retention period. */
  renew(id: string, now: number): Promise<void>;
  /** Saves bytes that were truncated from a recording, for inspection. */
  keep(name: string, bytes: Uint8Array): Promise<void>;
}

export type StoredRecording = {
  readonly id: string;
  readonly bytes: number;
  /** The time of the last write, in Unix milliseconds. */
  readonly touched: number;
};

/** Awaited every few milliseconds during long work, to yield to the event loop. */
export type Pause = () => Promise<void>;

export type OpenOptions = {
  /** The position to start parsing at; null for the beginning. */
  readonly from: RecordingPosition | null;
  readonly pause: Pause;
};

export type OpenedRecording = {
  /** Whether it was parsed from the beginning, which also happens if `from` does not match. */
  readonly whole: boolean;
  /** The valid part. */
  readonly reading: RecordingReadResult;
  /** The byte offset at which the valid part ends. */
  readonly bytes: number;
  /** Null if the recording is corrupt before its last line and must be left unchanged. */
  readonly log: RecordingLog | null;
};

/** A recording open for appending. Calls must not overlap, except that a `sync` may run during an `append`. */
export interface RecordingLog {
  /** In bytes; also the offset of the next line. */
  readonly length: number;
  /** Appends whole lines. Throws StoreError. */
  append(lines: readonly string[]): Promise<void>;
  /** Makes everything appended so far durable across a power failure. Throws StoreError. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

/**
 * A failed read or write. The message names the file and the system's error code. Kinds:
 * - `unwritable`, `unreadable`: can be retried, for example after a full disk or wrong permissions.
 * - `broken`: must not be retried.
 * - `unknown`: the write may have succeeded; only reading the store can tell.
 */
export class StoreError extends Error {
  override readonly name = 'StoreError';
  readonly kind: 'unwritable' | 'unreadable' | 'broken' | 'unknown';
  constructor(kind: StoreError['kind'], message: string) {
    super(message);
    this.kind = kind;
  }
}

/** The store is down or failing over. Nothing is wrong with the class, so clients should retry shortly. */
export class StoreUnavailable extends StoreError {}

/** The error's code, such as ENOENT, or else its message. The code is preferred because it has no path. */
export function reasonOf(error: unknown): string {
  const code = (error as { code?: unknown }).code;
  if (typeof code === 'string') return code;
  return error instanceof Error ? error.message : 'unknown';
}

/** Whether a file system call failed because the disk or the user's quota is full. */
export function isDiskFull(error: unknown): boolean {
  return ['ENOSPC', 'EDQUOT'].includes(reasonOf(error));
}

/** Whether a restart may find what a failed write tried to store. */
export function mayBeWritten(error: unknown): error is StoreError {
  return error instanceof StoreError && error.kind === 'unknown';
}
