import { StoreError, type Store } from '../../stores/store.ts';
import { codeIn, faultIn, parsePeople, textOfPeople, type PeopleList } from './file-format.ts';

/** Changes that may wait for a slow disk. */
const WAITING_MAX = 4000;

type Change = (list: PeopleList) => PeopleList;
type Waiting = {
  readonly change: Change;
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
};

/** A list of people that is on the disk before it is true: what cannot be written has not happened. */
export class PeopleFile {
  readonly id: string;
  readonly #store: Store;
  #list: PeopleList;
  #waiting: Waiting[] = [];
  #writing = false;
  #closed = false;

  /** `id`: the recording's. A list that is new is on no disk before its first change. */
  constructor(store: Store, id: string, list: PeopleList) {
    this.#store = store;
    this.id = id;
    this.#list = list;
  }

  /** Null when there is no such file, or when it is not one of ours. */
  static async load(store: Store, id: string): Promise<PeopleFile | null> {
    const text = await store.readSide(id);
    const list = text === undefined ? null : parsePeople(text, id);
    return list === null ? null : new PeopleFile(store, id, list);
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

  /** The list as it was last written. */
  get list(): PeopleList {
    return this.#list;
  }

  /**
   * The one way to another list: `change` makes it out of the present one, it is written, and then everybody sees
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
    return this.#enqueue((list) => list).catch(() => undefined);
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
        const next = batch.reduce((list, { change }) => change(list), this.#list);
        if (next !== this.#list) await this.#store.writeSide(this.id, textOfPeople(next));
        this.#list = next;
        for (const { resolve } of batch) resolve();
      } catch (error) {
        for (const { reject } of batch) reject(error);
      }
    }
    this.#writing = false;
  }
}
