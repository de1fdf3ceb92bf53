import { currentEntry, pushEntry } from './history-entry.ts';

/*
 * Each inner screen gets an entry in the browser's history as it opens. Adding one after Back instead, without a tap,
 * would make Chromium's own Back button skip the whole page. An entry stays when its screen is closed by its own button,
 * because `history.back()` is asynchronous and would race with the next screen or link. The next screen reuses it.
 */

type Place = { readonly visit: number | undefined; readonly depth: number };

/** What closes each open screen, the innermost last. */
const closers = new Set<() => void>();
/** The entry that the next press of Back leaves. */
let latest: Place = { visit: undefined, depth: 0 };

function currentPlace(): Place {
  const { visit, innerScreens = 0 } = currentEntry();
  return { visit, depth: innerScreens };
}

function addEntry(): void {
  const { depth } = currentPlace();
  if (depth < closers.size) pushEntry({ innerScreens: depth + 1 });
}

function onPopState(): void {
  const { visit, depth } = currentPlace();
  const hasGoneBack = visit === latest.visit && depth < latest.depth;
  latest = { visit, depth };
  if (!hasGoneBack) return;
  // The press left an unused entry. It was meant for the innermost open screen, or else for the page itself.
  if (closers.size <= depth) return history.go(closers.size - 1 - depth);
  for (const close of [...closers].slice(depth).reverse()) {
    closers.delete(close);
    close();
  }
}

/** Lets the browser's Back button close an inner screen instead of leaving the page. Call it as a component starts. */
export function closeOnBack(isOpen: () => boolean, close: () => void): void {
  const isShown = $derived(isOpen());
  $effect(() => {
    // After a reload, the current entry may be that of a screen which is no longer open.
    addEventListener('popstate', onPopState);
    if (isShown) {
      closers.add(close);
      addEntry();
    }
    latest = currentPlace();
    return () => closers.delete(close);
  });
}
