import { RecentMap } from '#server/base/recent-map.ts';
import { ClassroomFile } from '#server/classrooms/state/classroom-file.ts';
import type { StoredClassroom } from '#server/classrooms/state/stored-classroom.ts';
import type { Store } from '#server/stores/store.ts';

/** `stored` refuses changes, and is null if the file is missing or damaged. A damaged file may still have a `code`. */
export type CachedClassroom = { readonly code: string | null; readonly stored: StoredClassroom | null };

/** Null if the file is missing or damaged. Throws StoreError and OutOfMemory. */
export type LoadStored = (id: string) => Promise<StoredClassroom | null>;

type Entry = { readonly stamp: string; readonly loaded: Promise<CachedClassroom> };

/** `next` is shared by everybody who asks while `current` is being read, which may be too old for them. */
type StampRead = { readonly current: Promise<string>; next?: Promise<string> };

/** A class of 1,000 takes a few megabytes. */
const CLASSES_MAX = 32;

/**
 * Read-only copies of classes that are not open here. After a class all its students ask for it at once, and share one
 * load. Each use checks the store's stamp, so a change by another server or an operator is seen at once.
 */
export class ClassroomCache {
  readonly #store: Store;
  readonly #loadStored: LoadStored;
  readonly #entries = new RecentMap<Entry>(CLASSES_MAX);
  readonly #stampReads = new Map<string, StampRead>();

  constructor(store: Store, loadStored: LoadStored) {
    this.#store = store;
    this.#loadStored = loadStored;
  }

  /** Throws StoreError and OutOfMemory. */
  async get(id: string): Promise<CachedClassroom> {
    // The stamp comes first, so that a write during the load makes the entry stale.
    const stamp = await this.#stampOf(id);
    const known = this.#entries.get(id);
    if (known?.stamp === stamp) return known.loaded;
    const loaded = this.#load(id);
    this.#entries.set(id, { stamp, loaded });
    let exists = false;
    try {
      exists = (await loaded).code !== null;
      return await loaded;
    } finally {
      // A failed read is retried, and unknown IDs must not fill the cache.
      if (!exists) this.forget(id);
    }
  }

  forget(id: string): void {
    this.#entries.delete(id);
  }

  clear(): void {
    this.#entries.clear();
  }

  #stampOf(id: string): Promise<string> {
    const running = this.#stampReads.get(id);
    const readAgain = (): Promise<string> => this.#stampOf(id);
    if (running !== undefined) return (running.next ??= running.current.then(readAgain, readAgain));
    const current = this.#store.stamp(id).finally(() => this.#stampReads.delete(id));
    this.#stampReads.set(id, { current });
    return current;
  }

  async #load(id: string): Promise<CachedClassroom> {
    const stored = await this.#loadStored(id);
    await stored?.close();
    return { stored, code: stored?.code ?? (await ClassroomFile.codeOf(this.#store, id)) };
  }
}
