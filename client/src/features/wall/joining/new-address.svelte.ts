/** How long a changed address is marked: people who are typing the old one have to notice. */
const NEW_MS = 90_000;

/** Whether the address at which people join is another than it was a while ago: the network has changed, or the instructor has chosen one. */
export class NewAddress {
  isNew = $state(false);
  #known: string | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** `url`: the one that is shown now; null until the server has told one. */
  see(url: string | null): void {
    if (url === null || url === this.#known) return;
    const isFirst = this.#known === null;
    this.#known = url;
    if (isFirst) return;
    this.isNew = true;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => (this.isNew = false), NEW_MS);
  }

  close(): void {
    clearTimeout(this.#timer);
  }
}
