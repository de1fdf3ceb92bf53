/*
 * Each inner screen gets an entry in the browser's history as it opens. Adding one after Back instead, without a tap,
 * would make Chromium's own Back button skip the whole page. An entry stays when its screen is closed by its own button,
 * because `history.back()` is asynchronous and would race with the next screen or link. The next screen reuses it.
 */

/** What closes each open screen, the innermost last. */
const closers = new Set<() => void>();
/** The current entry. */
let entry = { address: '', depth: 0 };

/** How many entries of inner screens lead up to the current one. */
function currentDepth(): number {
  const state: unknown = history.state;
  const isInner = typeof state === 'object' && state !== null && 'innerScreens' in state;
  return isInner ? Number(state.innerScreens) : 0;
}

function addEntry(): void {
  if (currentDepth() < closers.size) history.pushState({ innerScreens: currentDepth() + 1 }, '');
  entry = { address: location.href, depth: currentDepth() };
}

function onPopState(): void {
  const depth = currentDepth();
  const hasGoneBack = entry.address === location.href && depth < entry.depth;
  entry = { address: location.href, depth };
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
    if (!isShown) return;
    addEventListener('popstate', onPopState);
    closers.add(close);
    addEntry();
    return () => closers.delete(close);
  });
}
