/*
 * Inner screens share one extra entry in the browser's history. It stays when they are closed by their own buttons,
 * because `history.back()` is asynchronous and would race with the next screen or link.
 */

/** What closes each open screen, the innermost last. */
const closers = new Set<() => void>();
/** The page's address while the extra entry is the current one. */
let entryAddress: string | null = null;

function isOnEntry(): boolean {
  const state: unknown = history.state;
  return typeof state === 'object' && state !== null && 'isInnerScreen' in state;
}

function addEntry(): void {
  if (!isOnEntry()) history.pushState({ isInnerScreen: true }, '');
  entryAddress = location.href;
}

function onPopState(): void {
  const hasLeftEntry = entryAddress === location.href && !isOnEntry();
  entryAddress = isOnEntry() ? location.href : null;
  if (!hasLeftEntry) return;
  const innermost = [...closers].at(-1);
  // With nothing to close, the press was meant for the page itself.
  if (innermost === undefined) return history.back();
  closers.delete(innermost);
  innermost();
  if (closers.size > 0) addEntry();
}

/** Lets the browser's Back button close an inner screen instead of leaving the page. Call it as a component starts. */
export function closeOnBack(isOpen: () => boolean, close: () => void): void {
  const isShown = $derived(isOpen());
  $effect(() => {
    if (!isShown) return;
    addEventListener('popstate', onPopState);
    addEntry();
    closers.add(close);
    return () => closers.delete(close);
  });
}
