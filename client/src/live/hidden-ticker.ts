/** Longer than any gap between two updates of the picture, so that the last tick publishes what the others held back. */
const SETTLE_MS = 700;

/**
 * Stands in for animation frames, which a hidden tab does not get. It ticks on the server's updates, because a browser
 * slows a hidden tab's repeating timers to once a minute.
 */
export class HiddenTicker {
  readonly #tick: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isStopped = false;

  constructor(tick: () => void) {
    this.#tick = tick;
  }

  get isHidden(): boolean {
    return document.hidden;
  }

  onUpdate(): void {
    clearTimeout(this.#timer);
    if (this.#isStopped) return;
    this.#tickIfHidden();
    // No update follows while time is paused, and the tab may be hidden before its next frame.
    this.#timer = setTimeout(() => this.#tickIfHidden(), SETTLE_MS);
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  #tickIfHidden(): void {
    if (this.isHidden) this.#tick();
  }
}
