import { flushSync } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import { closeOnBack } from '#client/src/ui/back-button.svelte.ts';

/** A page with two inner screens, in a browser that came to it from another page. */
function openPage() {
  const entries: unknown[] = ['another page', null];
  const back = (): void => {
    entries.pop();
    if (entries.length > 1) dispatchEvent(new Event('popstate'));
  };
  vi.stubGlobal('history', {
    get state() {
      return entries.at(-1);
    },
    pushState: (state) => entries.push(state),
    back,
  });
  const open = $state({ node: false, dialog: false });
  const stop = $effect.root(() => {
    for (const name of ['node', 'dialog'])
      closeOnBack(
        () => open[name],
        () => (open[name] = false),
      );
  });
  onTestFinished(() => (stop(), void vi.unstubAllGlobals()));
  return {
    set: (name: string, isOpen: boolean) => flushSync(() => (open[name] = isOpen)),
    afterBack() {
      flushSync(back);
      return entries.length === 1 ? 'left' : Object.keys(open).filter((name) => open[name]);
    },
  };
}

test('Back closes the inner screens one at a time, and then leaves the page', () => {
  const { set, afterBack } = openPage();
  set('node', true);
  set('dialog', true);
  expect([afterBack(), afterBack(), afterBack()]).toEqual([['node'], [], 'left']);
});

test('screens that were closed by their own buttons cost no further press', () => {
  const { set, afterBack } = openPage();
  for (const isOpen of [true, false, true, false]) set('node', isOpen);
  expect(afterBack()).toBe('left');
});
