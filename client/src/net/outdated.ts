/**
 * After a server update, the chunks that an old page loads lazily may no longer exist. Reloading fetches the new page,
 * which reconnects by itself.
 */
export function reloadWhenOutdated(): void {
  addEventListener('vite:preloadError', () => void reloadIfOutdated());
}

/** Reloads only if the server has a different build. A page that cannot reach the server must stay open. */
async function reloadIfOutdated(): Promise<void> {
  const entryScript = document.querySelector<HTMLScriptElement>('script[type=module]')?.getAttribute('src');
  const response = await fetch(location.pathname, { cache: 'no-store' }).catch(() => null);
  if (!entryScript || !response?.ok) return;
  if (!(await response.text()).includes(entryScript)) location.reload();
}
