import { loadNotice } from '#client/src/ui/load-notice.svelte.ts';
import { isScormPackage } from '#client/src/ui/site.ts';
import { readStorage, writeStorage } from '#client/src/ui/storage.ts';
import type { ClassSocket } from './transport.ts';

const RELOADED_AT = 'quorum-call:reloaded-for-build';
/** During an upgrade, several servers may take turns to answer with different builds. */
const RELOAD_INTERVAL_MS = 60_000;
/** The Wi-Fi that has just let a socket through can still lose a request. */
const CHECK_ATTEMPTS = 4;
const CHECK_DELAY_MS = 3000;

/** A console that presents has two sockets, which notice an upgrade together. */
let checking: Promise<boolean> | null = null;
const unsavedWork = new Set<() => boolean>();

/** While `hasUnsavedWork` is true, the page offers a reload instead of doing it. Returns a function that ends this. */
export function askBeforeReload(hasUnsavedWork: () => boolean): () => void {
  unsavedWork.add(hasUnsavedWork);
  return () => unsavedWork.delete(hasUnsavedWork);
}

/**
 * Reloads the page if the server has another build of it, and says whether it has. The new page reconnects by itself.
 */
export function reloadIfOutdated(): Promise<boolean> {
  checking ??= isOutdated().then((isOld) => {
    checking = null;
    if (isOld) reloadOrOffer();
    return isOld;
  });
  return checking;
}

/** Checks for an upgrade whenever the server has been unreachable, or has refused this page as outdated. */
export function watchForUpgrade(socket: Pick<ClassSocket, 'onStatus'>): void {
  let wasUnreachable = false;
  socket.onStatus((status) => {
    if (status.kind === 'online') {
      if (wasUnreachable) void reloadIfOutdated();
      wasUnreachable = false;
      return;
    }
    wasUnreachable ||= status.kind !== 'connecting' || status.failed;
    if (status.kind !== 'lost' || status.because !== 'outdated') return;
    // A cache may still answer with the old page, which a reload by hand gets past.
    void reloadIfOutdated().then((isOld) => isOld || loadNotice.offerReload());
  });
}

function reloadOrOffer(): void {
  const wouldLoseWork = !canStore() || [...unsavedWork].some((hasUnsavedWork) => hasUnsavedWork());
  if (!wouldLoseWork && claimReload()) location.reload();
  else loadNotice.offerReload();
}

/** Without storage, a reload would lose the student's seat or results. */
function canStore(): boolean {
  writeStorage('probe', 'stored');
  const isStored = readStorage('probe') !== null;
  writeStorage('probe', null);
  return isStored;
}

/** False if this tab has just reloaded. It bypasses `writeStorage`, which keeps a solo class's tab entries in memory. */
function claimReload(): boolean {
  try {
    if (Date.now() - Number(sessionStorage.getItem(RELOADED_AT)) < RELOAD_INTERVAL_MS) return false;
    sessionStorage.setItem(RELOADED_AT, String(Date.now()));
    return true;
  } catch {
    return false;
  }
}

/** True only if the server answers with a different build of this page. */
async function isOutdated(): Promise<boolean> {
  const entryScript = document.querySelector('script[type=module]')?.getAttribute('src');
  // Leaving a SCORM package's page would end the course site's session.
  if (isScormPackage || !entryScript) return false;
  for (let attempt = 1; ; attempt++) {
    const page = await fetch(location.pathname, { cache: 'no-store' })
      .then((response) => (response.ok ? response.text() : ''))
      .catch(() => '');
    // A Wi-Fi portal answers with a page too.
    if (page.includes('retry-start.js')) return !page.includes(entryScript);
    if (attempt === CHECK_ATTEMPTS) return false;
    await new Promise((resolve) => setTimeout(resolve, CHECK_DELAY_MS));
  }
}
