/** One task at a time for each name: who comes later waits until those before are done, whether they failed or not. */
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

  /** Resolves when every turn that was taken so far is over. */
  async over(): Promise<void> {
    await Promise.all(this.#last.values());
  }
}
