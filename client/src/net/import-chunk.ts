import { OfflineError } from '../ui/retry-load.ts';
import { isScormPackage } from '../ui/site.ts';
import { reloadFailedStylesheets, trackFailedStylesheets } from './stylesheets.ts';

/** Few and short, because somebody may be waiting for a tap to take effect. */
const RETRY_DELAYS_MS = [300, 1200];
const RELOAD_INTERVAL_MS = 60_000;

const chunks = new Map<string, Promise<unknown>>();
let freshUrls = 0;

/** The build turns every lazy import into a call of this global: see `scripts/support/build/chunk-imports.ts`. */
export function installChunkLoader(): void {
  trackFailedStylesheets();
  Object.assign(globalThis, { quorumCallImport: importChunk });
}

/** `isShared`: other chunks import this one by its URL, so another URL could give it a second instance. */
async function importChunk(file: string, isShared: boolean): Promise<unknown> {
  const url = new URL(file, import.meta.url).href;
  const loading = chunks.get(url) ?? loadScript(url, isShared);
  chunks.set(url, loading);
  loading.catch(() => chunks.delete(url));
  const chunk = await loading;
  await retryBriefly(reloadFailedStylesheets);
  return chunk;
}

/**
 * Most browsers remember a failed import until the page is reloaded. A new URL gets around that for the chunk itself,
 * but not for the chunks that it imports.
 */
async function loadScript(url: string, isShared: boolean): Promise<unknown> {
  const importFresh = (): Promise<unknown> => import(/* @vite-ignore */ `${url}?retry=${++freshUrls}`);
  const importOnce = (): Promise<unknown> =>
    import(/* @vite-ignore */ url).catch((error: unknown) => {
      if (isShared) throw error;
      return importFresh();
    });
  try {
    return await retryBriefly(importOnce);
  } catch (error) {
    if (error instanceof OfflineError || !(await isServed(url)) || reloadFor(url)) throw error;
    return importFresh();
  }
}

/** The last attempt is made just after the server has answered. */
async function retryBriefly<T>(attempt: () => Promise<T>): Promise<T> {
  for (const delay of RETRY_DELAYS_MS) {
    try {
      return await attempt();
    } catch {
      await new Promise((resolve) => setTimeout(resolve, delay));
    }
  }
  if (!(await isServed(location.pathname))) throw new OfflineError('The server cannot be reached.');
  return attempt();
}

async function isServed(url: string): Promise<boolean> {
  const response = await fetch(url, { cache: 'no-store' }).catch(() => null);
  return response?.ok ?? false;
}

/** False if the page must stay, or has just been reloaded for this chunk. */
function reloadFor(url: string): boolean {
  // Leaving the page would end the course site's session.
  if (isScormPackage) return false;
  const name = `quorum-call:reloaded-for:${url}`;
  try {
    if (Date.now() - Number(sessionStorage.getItem(name)) < RELOAD_INTERVAL_MS) return false;
    sessionStorage.setItem(name, String(Date.now()));
    location.reload();
    return true;
  } catch {
    // Without storage a reload could repeat for ever, and would lose the student's seat.
    return false;
  }
}
