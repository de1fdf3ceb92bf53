/** After this long in the background, the server has probably timed out a socket that still looks connected. */
const LONG_ABSENCE_MS = 30_000;

/**
 * Calls back when the page becomes visible or the device comes back online. `long` means that an existing connection
 * cannot be trusted: a phone that slept or changed networks often has a half-open socket.
 */
export function onPageResume(callback: (absence: 'short' | 'long') => void): () => void {
  let hiddenAt: number | null = null;
  const onVisibility = (): void => {
    if (document.visibilityState === 'hidden') {
      hiddenAt = Date.now();
      return;
    }
    const hiddenMs = hiddenAt === null ? 0 : Date.now() - hiddenAt;
    hiddenAt = null;
    callback(hiddenMs > LONG_ABSENCE_MS ? 'long' : 'short');
  };
  const onPageShow = (event: PageTransitionEvent): void => {
    if (event.persisted) callback('long');
  };
  const onOnline = (): void => callback('long');
  document.addEventListener('visibilitychange', onVisibility);
  addEventListener('pageshow', onPageShow);
  addEventListener('online', onOnline);
  return () => {
    document.removeEventListener('visibilitychange', onVisibility);
    removeEventListener('pageshow', onPageShow);
    removeEventListener('online', onOnline);
  };
}
