import type { Place, Reading } from '../../shared/recording/read.ts';

/**
 * Where recordings are kept. What it cannot do throws StoreError. Its rules, which every store is tested for:
 *
 * S1 What an `append` acknowledged is read back after the process was killed, in order and once.
 * S2 What a `sync` acknowledged is read back after the machine lost its power.
 * S3 An `append` that failed left nothing behind: the next one follows the last good line.
 * S4 After a failed `sync` the log takes nothing more: what reached the disk is unknown, and asking again
 *    may be answered with a success that is not true.
 * S5 One process at a time writes to a recording. One that has lost it, frozen for a while say, writes nothing more.
 * S6 A side file is there as a whole, in its old or its new form, or not at all. Only a line that was being appended
 *    may be incomplete.
 * S7 A recording that is read from a place on is checked before it all the same: what is damaged there is found.
 */
export interface Store {
  /** The recordings that were written to last, the newest first; all there are without a limit. */
  list(newestMax?: number): Promise<StoredRecording[]>;
  /** Begins a recording. Resolves when its first lines are safe from a loss of power. */
  create(id: string, lines: readonly string[]): Promise<RecordingLog>;
  /** Opens a recording to go on with it; undefined when there is none. */
  open(id: string, how?: HowToOpen): Promise<OpenedRecording | undefined>;
  /** The first line of a recording as text, or undefined. */
  firstLine(id: string): Promise<string | undefined>;
  /** The recording's bytes from the start, for a download; undefined when there is none. */
  read(
    id: string,
    bytesMax: number | null,
  ): Promise<{ size: number; bytes: AsyncIterable<Uint8Array> } | undefined>;
  /** What is kept beside a recording, which is not part of it: who sat where. All of one classroom have the same. */
  readSide(id: string): Promise<string | undefined>;
  writeSide(id: string, text: string): Promise<void>;
  /**
   * Adds a line to a side file that this process has written, as durably as `writeSide`. `at`: the bytes that it should have,
   * counting a line break after each write. Returns false and writes nothing if it is missing or has another length.
   */
  appendSide(id: string, line: string, at: number): Promise<boolean>;
  /** A short cut to the end of a recording, as text; undefined when there is none. */
  readSnapshot(id: string): Promise<string | undefined>;
  /** Writes the lines of a bookmark in the place of the one before, or removes it. Throws StoreError. */
  writeSnapshot(id: string, lines: readonly string[] | null): Promise<void>;
  /** Another text as soon as one of a recording's files was changed, moved or given other rights. */
  stamp(id: string): Promise<string>;
  /** Removes a recording and its bookmark. `withSide`: whether what is kept beside it goes as well. */
  remove(id: string, withSide: boolean): Promise<void>;
  readonly aside: Aside;
  /** Tells why nothing can be written any more, also while nobody writes, and null once it can again. */
  onProblem?(listener: (reason: string | null) => void): void;
  close(): Promise<void>;
}

/**
 * Recordings whose time is over, until they are deleted. They are neither listed nor opened, and a person can still
 * bring them back. Times are the calendar's, in milliseconds.
 */
export interface Aside {
  /** `side`: what becomes of all that is kept beside the recording. */
  put(id: string, side: 'with it' | 'deleted' | 'stays', now: number): Promise<void>;
  /** `touched` is when one was set aside. */
  list(): Promise<Pick<StoredRecording, 'id' | 'touched'>[]>;
  /** Lists one with the others again, as if it were of today. */
  restore(id: string, now: number): Promise<void>;
  remove(id: string): Promise<void>;
  /** Lets one that is not set aside count as of today. */
  renew(id: string, now: number): Promise<void>;
  /** Keeps bytes that were cut off a recording, for a person who looks. */
  keep(name: string, bytes: Uint8Array): Promise<void>;
}

export type StoredRecording = {
  readonly id: string;
  readonly bytes: number;
  /** When it was last written to, calendar milliseconds. */
  readonly touched: number;
};

/** Awaited every few milliseconds of long work: others may have their turn. */
export type Pause = () => Promise<void>;

export type HowToOpen = {
  /** From where on alone the recording is read; null for the whole of it. */
  readonly from: Place | null;
  readonly pause: Pause;
};

export type OpenedRecording = {
  /** Whether all of it was read, be it because the place to read from is not in it. */
  readonly whole: boolean;
  /** What is valid in it. */
  readonly reading: Reading;
  /** How many bytes that is. */
  readonly bytes: number;
  /** For going on; null when the recording is damaged in its middle and must stay as it is. */
  readonly log: RecordingLog | null;
};

/** One recording that is being written. Calls come one after another; a `sync` may run beside an `append`. */
export interface RecordingLog {
  /** How many bytes it has: where the next line begins. */
  readonly length: number;
  /** Appends whole lines. Throws StoreError. */
  append(lines: readonly string[]): Promise<void>;
  /** Makes everything appended so far safe from a loss of power. Throws StoreError. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

/**
 * Why nothing was written or read, in a sentence with the file and the system's word for the cause. `unwritable` and
 * `unreadable`: not now, the disk is full, say, or the file another user's; the same can be tried again. `broken`: never
 * again in this life of the process. `unknown`: it may have been written, and the recording has to be read to know.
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

/** The operating system's word for what went wrong, without the path. */
export function reasonOf(error: unknown): string {
  const code = (error as { code?: unknown }).code;
  if (typeof code === 'string') return code;
  return error instanceof Error ? error.message : 'unknown';
}
