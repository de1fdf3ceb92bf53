import { SvelteMap } from 'svelte/reactivity';
import { retryLoad } from './retry-load.ts';

/** A table whose entries are fetched when they are first asked for. */
export class LazyTable<Name extends string, Entry extends object> {
  readonly #loaders: Readonly<Record<Name, () => Promise<Entry>>>;
  readonly #entries = new SvelteMap<Name, Entry | 'failed'>();
  readonly #requested: Name[] = [];

  constructor(loaders: Readonly<Record<Name, () => Promise<Entry>>>) {
    this.#loaders = loaders;
  }

  /** Null while it loads. Reactive. */
  get(name: Name): Entry | 'failed' | null {
    if (!this.#requested.includes(name)) {
      this.#requested.push(name);
      retryLoad(this.#loaders[name]).then(
        (entry) => this.#entries.set(name, entry),
        () => this.#entries.set(name, 'failed'),
      );
    }
    return this.#entries.get(name) ?? null;
  }
}
