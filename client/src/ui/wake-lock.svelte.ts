/**
 * Keeps the screen on while the page is visible: a phone that sleeps loses its connection. Browsers offer this on https
 * and localhost only, drop it when the page is hidden and may refuse it on a low battery.
 */
export class ScreenWakeLock {
  #lock: WakeLockSentinel | null = $state.raw(null);
  #isRequesting = false;
  #isStopped = false;
  readonly #retry = (): void => void this.#request();

  constructor() {
    document.addEventListener('visibilitychange', this.#retry);
    // Safari grants a page's first request only during a user gesture, and there is none after a reload.
    document.addEventListener('click', this.#retry);
    this.#retry();
  }

  get isHeld(): boolean {
    return this.#lock !== null;
  }

  stop(): void {
    this.#isStopped = true;
    document.removeEventListener('visibilitychange', this.#retry);
    document.removeEventListener('click', this.#retry);
    void this.#lock?.release();
  }

  async #request(): Promise<void> {
    if (!('wakeLock' in navigator) || document.visibilityState !== 'visible') return;
    if (this.#lock !== null || this.#isRequesting) return;
    this.#isRequesting = true;
    const lock = await navigator.wakeLock.request('screen').catch(() => null);
    this.#isRequesting = false;
    lock?.addEventListener('release', () => (this.#lock = null));
    this.#lock = lock;
    if (this.#isStopped) void lock?.release();
  }
}
