import { hasTabSecrets } from '#client/src/net/instructor-key.ts';
import { parseRoute, routePathIn, type Route } from '#client/src/ui/router.ts';

/** These need no key, and the wall is the page most likely to be left open on a lectern. */
const KEYLESS_ROUTES: ReadonlySet<Route['name']> = new Set(['screen', 'join', 'unknown']);
const MIDDLE_BUTTON = 1;

/**
 * Handles a click that opens one of the product's pages in a new tab, so that the tab gets this tab's keys. A browser
 * copies session storage to a tab that a script opens, but not to one that a link opens.
 */
export function openWithKeys(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest('a') : null;
  if (link === null || event.defaultPrevented || event.button > MIDDLE_BUTTON) return;
  const asksForTab = event.button === MIDDLE_BUTTON || event.ctrlKey || event.metaKey || event.shiftKey;
  if (!asksForTab && link.target !== '_blank') return;
  const mayNeedKey =
    link.origin === location.origin && !KEYLESS_ROUTES.has(parseRoute(routePathIn(link)).name);
  if (!mayNeedKey || !hasTabSecrets()) return;
  const tab = open(link.href);
  if (tab === null) return;
  tab.opener = null;
  event.preventDefault();
}
