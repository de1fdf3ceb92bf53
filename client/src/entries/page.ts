import '#shared/base/array-copies.ts';
import '#client/src/ui/styles/fonts.css';
import '#client/src/ui/styles/tokens.css';
import '#client/src/ui/styles/base.css';
import { mount, type Component } from 'svelte';
import { installChunkLoader } from '#client/src/net/import-chunk.ts';
import LoadNotice from '#client/src/ui/LoadNotice.svelte';
import { retryLoad } from '#client/src/ui/retry-load.ts';
import { reloadFailedStylesheets } from '#client/src/net/stylesheets.ts';
import { protectTypedText } from '#client/src/net/typed-text.ts';
import { language } from '#client/src/ui/language.svelte.ts';
import { router } from '#client/src/ui/router.svelte.ts';
import { theme } from '#client/src/ui/theme.svelte.ts';
import { supportTranslation } from '#client/src/ui/translation.ts';

// An entry may import its component lazily, before it starts the page.
installChunkLoader();

/** Starts a page: sets up its theme, language and address, and mounts its component. */
export function startPage<Props extends object>(
  component: Component<Props>,
  props = {} as Props,
  context = new Map<symbol, unknown>(),
): void {
  const target = document.getElementById('app');
  theme.start();
  // The page's file says which browsers it needs. In one that is older that stays, in place of a page that breaks later.
  if (target === null || isTooOld()) return;
  target.textContent = '';
  language.start();
  router.start();
  void retryLoad(reloadFailedStylesheets);
  supportTranslation(target);
  protectTypedText();
  addEventListener('wheel', releaseNumberField, { passive: true, capture: true });
  mount(component, { target, props, context });
  mount(LoadNotice, { target });
}

/** Browsers let the wheel change a focused number field, when the person meant to scroll the page. */
function releaseNumberField({ target }: WheelEvent): void {
  if (target instanceof HTMLInputElement && target.type === 'number') target.blur();
}

/** True without what the whole product is built on and `ui/array-copies.ts` does not bring. */
function isTooOld(): boolean {
  return !('findLast' in Array.prototype && 'hasOwn' in Object);
}
