import { StoreError, type Store } from '../../stores/store.ts';
import type { ClassroomState } from './classroom-state.ts';
import { codeIn, faultIn, parseClassroomFile, serializeClassroomFile } from './file-format.ts';

/** Changes that may wait for a slow disk. */
const WAITING_MAX = 4000;

type Change = (state: ClassroomState) => ClassroomState;
type Waiting = {
  readonly change: Change;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
};

/** The classroom's state, stored as one atomic file. A change takes effect only once it is written. */
export class ClassroomFile {
  readonly id: string;
  readonly #store: Store;
  #state: ClassroomState;
  #waiting: Waiting[] = [];
  #writing = false;
  #closed = false;

  /** `id`: the classroom's. A new state is not stored before its first change. */
  constructor(store: Store, id: string, state: ClassroomState) {
    this.#store = store;
    this.id = id;
    this.#state = state;
  }

  /** Null when there is no such file, or when it is not one of ours. */
  static async load(store: Store, id: string): Promise<ClassroomFile | null> {
    const text = await store.readSide(id);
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

  /**
   * The only way to change the state: `change` computes the next one, it is written, and then everybody sees
   * it. Changes that come during a write share the one after it. Throws StoreError, and then nothing has changed.
   */
  change(change: Change): Promise<void> {
    if (this.#closed) return Promise.reject(new StoreError('unwritable', 'the list of people is closed'));
    if (this.#waiting.length >= WAITING_MAX) {
      return Promise.reject(
        new StoreError('unwritable', 'too much waits to be written to the list of people'),
      );
    }
    return this.#enqueue(change);
  }

  /** Writes what waits, and takes no change any more: the file may be another's from now on. */
  close(): Promise<void> {
    this.#closed = true;
    return this.#enqueue((state) => state).catch(() => undefined);
  }

  #enqueue(change: Change): Promise<void> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ change, resolve, reject });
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
        const next = batch.reduce((state, { change }) => change(state), this.#state);
        if (next !== this.#state) await this.#store.writeSide(this.id, serializeClassroomFile(next));
        this.#state = next;
        for (const { resolve } of batch) resolve();
      } catch (error) {
        for (const { reject } of batch) reject(error);
      }
    }
    this.#writing = false;
  }
}
