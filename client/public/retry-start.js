// Runs after the page's own script. If that was lost on the way, this reloads the page once.
// It is a file of its own, because the content security policy forbids inline scripts.
(function () {
  const STORAGE_KEY = 'quorum-call:reloaded-for-start';
  const RELOAD_INTERVAL_MS = 60000;

  // `client/src/net/import-chunk.ts` defines this.
  if ('quorumCallImport' in window) return;
  try {
    if (Date.now() - Number(sessionStorage.getItem(STORAGE_KEY)) < RELOAD_INTERVAL_MS) return;
    sessionStorage.setItem(STORAGE_KEY, String(Date.now()));
  } catch {
    // Without storage a reload could repeat for ever.
    return;
  }
  // Phones that were refused together must not come back together.
  setTimeout(() => location.reload(), 500 + 2000 * Math.random());
})();
