import type { FileChange } from '../../../../shared/wire/solo.ts';
import { Superseded, type ClassDatabase } from './class-database.ts';

const RETRY_MS = 3000;

export type SaveState = 'saved' | 'full' | 'superseded';

/**
 * Writes a class's changes in order. While the storage is full the class goes on in memory, and everything since the
 * last successful write is retried as one transaction, so what is stored is always a state that the class was in.
 */
export class Saver {
  readonly #database: Pick<ClassDatabase, 'write'>;
  readonly #onState: (state: SaveState) => void;
  #unsaved: FileChange[] = [];
  #waiting: (() => void)[] = [];
  #isWriting = false;
  #isStopped = false;
  #retry: ReturnType<typeof setTimeout> | null = null;

  constructor(database: Pick<ClassDatabase, 'write'>, onState: (state: SaveState) => void) {
    this.#database = database;
    this.#onState = onState;
  }

  /** Calls `proceed` once the change is stored, or cannot be for now. It is never called if another tab has the class. */
  save(change: FileChange, proceed: () => void): void {
    // A replaced file makes its earlier changes pointless, which bounds the backlog by the size of the class.
    if (change.index === 0) this.#unsaved = this.#unsaved.filter(({ file }) => file !== change.file);
    this.#unsaved.push(change);
    this.#waiting.push(proceed);
    if (this.#retry === null) void this.#write();
    else this.#release(this.#waiting.length);
  }

  stop(): void {
    this.#isStopped = true;
    if (this.#retry !== null) clearTimeout(this.#retry);
  }

  async #write(): Promise<void> {
    if (this.#isWriting || this.#isStopped || this.#unsaved.length === 0) return;
    this.#isWriting = true;
    const [changes, waiting] = [[...this.#unsaved], this.#waiting.length];
    const state = await this.#database.write(changes).then(
      (): SaveState => 'saved',
      (error: unknown): SaveState => (error instanceof Superseded ? 'superseded' : 'full'),
    );
    this.#isWriting = false;
    if (this.#isStopped) return;
    this.#onState(state);
    if (state === 'superseded') return this.stop();
    if (state === 'full') {
      this.#release(this.#waiting.length);
      this.#retry = setTimeout(() => {
        this.#retry = null;
        void this.#write();
      }, RETRY_MS);
      return;
    }
    const written = new Set(changes);
    this.#unsaved = this.#unsaved.filter((change) => !written.has(change));
    this.#release(waiting);
    void this.#write();
  }

  #release(count: number): void {
    for (const proceed of this.#waiting.splice(0, count)) proceed();
  }
}
