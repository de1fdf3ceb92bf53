import { untrack } from 'svelte';

/**
 * Copies the fields of `read` into state whenever one of them changes. Call it while a component initialises.
 *
 * A derived value would do the same, but any change of its sources makes Svelte visit everything that depends on it,
 * even if it stays equal. Use this in front of a large picture whose sources change more often than it does.
 */
export function latch<T extends object>(read: () => T): { readonly current: T } {
  let current = $state.raw(untrack(read));
  $effect.pre(() => {
    const next = read();
    const last = untrack(() => current);
    if ((Object.keys(next) as (keyof T)[]).some((field) => next[field] !== last[field])) current = next;
  });
  return {
    get current() {
      return current;
    },
  };
}
