import type { Clock } from '../clock.ts';
import { reasonOf } from './store.ts';

const LOOK_EVERY_MS = 500;

/** Looks whether a folder can be written, also while nobody writes, and tells when that changes. */
export class FolderWatch {
  readonly #look: () => Promise<void>;
  readonly #listeners: ((problem: string | null) => void)[] = [];
  readonly #cancel: () => void;
  #problem: string | null = null;
  #looking = false;

  /** `look` throws when the folder cannot be written. */
  constructor(look: () => Promise<void>, clock: Clock) {
    this.#look = look;
    this.#cancel = clock.every(LOOK_EVERY_MS, () => void this.#compare());
  }

  /** Tells why nothing can be written from now on, or null when it can again. */
  onChange(listener: (problem: string | null) => void): void {
    this.#listeners.push(listener);
  }

  stop(): void {
    this.#cancel();
    this.#listeners.length = 0;
  }

  async #compare(): Promise<void> {
    // A disk that hangs is not asked again and again.
    if (this.#looking) return;
    this.#looking = true;
    const problem = await this.#look().then(() => null, reasonOf);
    this.#looking = false;
    if (problem === this.#problem) return;
    this.#problem = problem;
    for (const listener of this.#listeners) listener(problem);
  }
}
