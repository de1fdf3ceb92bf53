import { mayBeWritten, StoreError, type Store } from '#server/stores/store.ts';
import type { ClassroomState } from './classroom-state.ts';
import {
  checkState,
  codeIn,
  faultIn,
  parseClassroomFile,
  serializeChange,
  serializeClassroomFile,
} from './file-format.ts';

/** Changes that may wait for a slow disk. */
const WAITING_MAX = 4000;

/** Appended lines may grow to the size of the state before them, and at least to this many bytes. */
const APPENDED_MIN = 64 * 1024;

/** Called with a file's size directly before it is parsed. It may throw to prevent that. */
export type Admit = (bytes: number) => void;

export type Change = (state: ClassroomState) => ClassroomState;
type Completion = (before: ClassroomState, after: ClassroomState) => ClassroomState;
type Waiting = {
  readonly change: Change;
  readonly mode: 'rewrite' | 'append' | 'append-silently';
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
};

/** The classroom's state, stored as one file: a whole state, and the changes appended since. A change takes effect only once it is written. */
export class ClassroomFile {
  readonly id: string;
  readonly #store: Store;
  #state: ClassroomState;
  #waiting: Waiting[] = [];
  #writing = false;
  #closed = false;
  #onChange: () => void = () => undefined;
  #complete: Completion = (_before, after) => after;
  /** The file is rewritten when it would pass `limit`. Null at first and after a failed write: its end may be incomplete. */
  #size: { readonly bytes: number; readonly limit: number } | null = null;

  /** `id`: the classroom's. A new state is not stored before its first change. */
  constructor(store: Store, id: string, state: ClassroomState) {
    this.#store = store;
    this.id = id;
    this.#state = state;
  }

  /** Null when there is no such file, or when it is not one of ours. */
  static async load(store: Store, id: string, admit?: Admit): Promise<ClassroomFile | null> {
    const text = await store.readSide(id);
    admit?.(text?.length ?? 0);
    const state = text === undefined ? null : parseClassroomFile(text, id);
    return state === null ? null : new ClassroomFile(store, id, state);
  }

  /** The code in a file of any version; null when there is none. */
  static async codeOf(store: Store, id: string): Promise<string | null> {
    return codeIn((await store.readSide(id)) ?? '');
  }

  /** Why `load` does not take a file, in a sentence without its subject; null when there is none. */
  static async faultOf(store: Store, id: string): Promise<string | null> {
    const text = await store.readSide(id);
    return text === undefined ? null : faultIn(text);
  }

  /** The state as it was last written. */
  get state(): ClassroomState {
    return this.#state;
  }

  /** Whether the state takes more than this many bytes, without the changes that are appended to it. */
  isLargerThan(bytes: number): boolean {
    if (this.#size !== null && this.#size.bytes <= bytes) return false;
    return bytesOf(serializeClassroomFile(this.#state)) > bytes;
  }

  /** Completes a state that was just loaded. Nothing is written: the first change rewrites the whole file anyway. */
  migrate(change: Change): void {
    this.#state = change(this.#state);
  }

  /** Sets a function that adds to every change what follows from it, so that both are in the same write. */
  completeChanges(complete: Completion): void {
    this.#complete = complete;
  }

  /** Sets the listener that is called whenever a new state has taken effect. */
  onChange(listener: () => void): void {
    this.#onChange = listener;
  }

  /**
   * Changes the state: `change` computes the next one, it is written, and then everybody sees
   * it. Changes that come during a write share the one after it. Throws StoreError, and then nothing has changed. If
   * its kind is `unknown`, a restart before the next write may still find the change.
   */
  change(change: Change): Promise<void> {
    return this.#accept(change, 'rewrite');
  }

  /**
   * Like `change`, for what happens often: only the difference is written. Whatever it replaces stays in the file until
   * the next rewrite, so it must not be used to erase anything.
   */
  append(change: Change): Promise<void> {
    return this.#accept(change, 'append');
  }

  /** Like `append`, for what no screen shows. It does not call the listener, which rebuilds every view. */
  appendSilently(change: Change): Promise<void> {
    return this.#accept(change, 'append-silently');
  }

  /** Whether a change that is queued now would be accepted, and would run directly after `change`. */
  canQueueBehind(change: Change): boolean {
    return this.#waiting.length < WAITING_MAX && this.#waiting.at(-1)?.change === change;
  }

  /** Writes what waits, and takes no change any more: the file may be another's from now on. */
  close(): Promise<void> {
    this.#closed = true;
    return this.#enqueue((state) => state, 'append').catch(() => undefined);
  }

  #accept(change: Change, mode: Waiting['mode']): Promise<void> {
    if (this.#closed) return Promise.reject(new StoreError('unwritable', 'the people file is closed'));
    if (this.#waiting.length >= WAITING_MAX) {
      return Promise.reject(new StoreError('unwritable', 'too many pending writes to the people file'));
    }
    return this.#enqueue(change, mode);
  }

  #enqueue(change: Change, mode: Waiting['mode']): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ change, mode, resolve, reject });
      void this.#write();
    });
  }

  async #write(): Promise<void> {
    if (this.#writing) return;
    this.#writing = true;
    while (this.#waiting.length > 0) {
      const batch = this.#waiting;
      this.#waiting = [];
      try {
        const next = batch.reduce((state, { change }) => {
          const changed = change(state);
          return changed === state ? state : this.#complete(state, changed);
        }, this.#state);
        if (next !== this.#state) {
          await this.#save(
            next,
            batch.every(({ mode }) => mode !== 'rewrite'),
          ).catch((error: unknown) => this.#undo(error));
          this.#state = next;
          if (batch.some(({ mode }) => mode !== 'append-silently')) this.#onChange();
        }
        for (const { resolve } of batch) resolve();
      } catch (error) {
        for (const { reject } of batch) reject(error);
      }
    }
    this.#writing = false;
  }

  /** Rewrites the present state if a failed write may have reached the store. Always throws. */
  async #undo(error: unknown): Promise<never> {
    if (!mayBeWritten(error)) throw error;
    await this.#save(this.#state, false).catch(() => Promise.reject(error));
    throw new StoreError('unwritable', error.message);
  }

  async #save(next: ClassroomState, mayAppend: boolean): Promise<void> {
    const size = this.#size;
    // Both calls throw for a state that could not be read back.
    if (size === null) checkState(next);
    const line = size && serializeChange(this.#state, next);
    this.#size = null;
    if (mayAppend && size !== null && line !== null) {
      const bytes = size.bytes + bytesOf(line);
      if (bytes <= size.limit && (await this.#store.appendSide(this.id, line, size.bytes))) {
        this.#size = { bytes, limit: size.limit };
        return;
      }
    }
    const text = serializeClassroomFile(next);
    await this.#store.writeSide(this.id, text);
    const bytes = bytesOf(text);
    this.#size = { bytes, limit: bytes + Math.max(APPENDED_MIN, bytes) };
  }
}

/** With the line break that the store adds. */
function bytesOf(line: string): number {
  return new TextEncoder().encode(line).length + 1;
}
