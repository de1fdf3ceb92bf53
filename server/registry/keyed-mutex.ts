/** Runs one task at a time per key. A task waits until the earlier ones have finished or failed. */
export class KeyedMutex {
  readonly #last = new Map<string, Promise<unknown>>();

  take<T>(name: string, task: () => Promise<T>): Promise<T> {
    const before = this.#last.get(name) ?? Promise.resolve();
    const turn = before.then(task);
    const over = turn
      .catch(() => undefined)
      .finally(() => {
        if (this.#last.get(name) === over) this.#last.delete(name);
      });
    this.#last.set(name, over);
    return turn;
  }

  /** Resolves when all tasks queued so far have finished. */
  async over(): Promise<void> {
    await Promise.all(this.#last.values());
  }
}
