import type { Plugin } from 'vite';

const HYDRATION_STATE = /\/svelte\/src\/internal\/client\/dom\/hydration\.js$/;
const DECLARATION = 'export let hydrating = false;';
const ASSIGNMENT = 'hydrating = value;';

/**
 * Makes Svelte's `hydrating` flag a constant, so that the bundler drops the code that it guards. No page is rendered on
 * the server, but the bundler cannot tell that the flag stays false.
 */
export function withoutHydration(): Plugin {
  return {
    name: 'without-hydration',
    apply: 'build',
    transform: {
      filter: { id: HYDRATION_STATE },
      handler(source) {
        if (!source.includes(DECLARATION) || !source.includes(ASSIGNMENT))
          return this.error('Svelte’s hydration flag has changed. Update without-hydration.ts.');
        const code = source.replace(DECLARATION, 'export const hydrating = false;').replace(ASSIGNMENT, '');
        return { code, map: null };
      },
    },
  };
}
