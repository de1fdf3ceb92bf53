import { isEntryShown, markEntryShown, updateEntry } from './history-entry.ts';
import { parseRoute, routePathIn, routeQueryIn, type Route } from './router.ts';

/** Where the page is: follows the address bar, and links inside the product without loading the page anew. */
class Router {
  #path = $state(routePathIn(location));
  readonly route: Route = $derived(parseRoute(this.#path));
  /** The address's query, as it was when the page went there. */
  query = $state.raw(new URLSearchParams(routeQueryIn(location)));
  #onLeave: ((address: string) => void) | null = null;

  /** Listens until the page goes away. */
  start(): void {
    markEntryShown();
    addEventListener('popstate', () => {
      // Between the entries of its inner screens, a screen stays, although it may have remembered other addresses.
      if (this.#onLeave === null && !isEntryShown()) this.#follow();
    });
    document.addEventListener('click', (event) => this.#onClick(event));
  }

  /** Keeps the page at one path, as in a frame. `onLeave` gets every address of the product that it would go to. */
  confine(path: string, onLeave: (address: string) => void): void {
    this.#path = path;
    this.query = new URLSearchParams(routeQueryIn(location));
    this.#onLeave = onLeave;
  }

  /** Goes to an address of the product, with query and fragment. */
  go(address: string, how: 'push' | 'replace' = 'push'): void {
    if (this.#onLeave !== null) return this.#onLeave(address);
    if (how === 'push') history.pushState(null, '', address);
    else history.replaceState(null, '', address);
    this.#follow();
    scrollTo(0, 0);
  }

  /** Records a place within the current screen in the address bar, so that a reload returns there. */
  remember(address: string): void {
    if (this.#onLeave === null) updateEntry({}, address);
  }

  #follow(): void {
    markEntryShown();
    this.#path = routePathIn(location);
    this.query = new URLSearchParams(routeQueryIn(location));
  }

  #onClick(event: MouseEvent): void {
    if (event.defaultPrevented || event.button !== 0) return;
    if (event.metaKey || event.ctrlKey || event.shiftKey || event.altKey) return;
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    if (link === null || link.hasAttribute('download')) return;
    if (link.target !== '' && this.#onLeave === null) return;
    if (link.origin !== location.origin || parseRoute(routePathIn(link)).name === 'unknown') return;
    // A link within the page moves the focus; the browser does that best.
    if (routePathIn(link) === this.#path && link.hash !== '') return;
    event.preventDefault();
    this.go(link.pathname + link.search + link.hash);
  }
}

export const router = new Router();
