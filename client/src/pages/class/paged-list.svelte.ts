import type { Page } from '#client/src/net/classes.ts';

/** A list that the server sends page by page. */
export class PagedList<T extends { readonly id: string }> {
  items = $state.raw<readonly T[]>([]);
  hasMore = $state(true);
  isLoading = $state(false);
  /** Why the last page did not come. */
  failure = $state.raw<{ readonly error: unknown } | null>(null);
  readonly #load: (after: string | null) => Promise<Page<T>>;
  #next: string | null = null;

  constructor(load: (after: string | null) => Promise<Page<T>>) {
    this.#load = load;
  }

  async loadMore(): Promise<void> {
    if (this.isLoading) return;
    this.isLoading = true;
    this.failure = null;
    try {
      const { items, next } = await this.#load(this.#next);
      this.items = [...this.items, ...items.filter(({ id }) => !this.items.some((known) => known.id === id))];
      this.#next = next;
      this.hasMore = next !== null;
    } catch (error) {
      this.failure = { error };
    } finally {
      this.isLoading = false;
    }
  }

  remove(id: string): void {
    this.items = this.items.filter((item) => item.id !== id);
  }
}
