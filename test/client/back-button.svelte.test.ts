import { flushSync } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import { closeOnBack } from '#client/src/ui/back-button.svelte.ts';

/** A page with two inner screens, in a browser that came to it from another page. */
function openPage() {
  const entries: unknown[] = ['another page', null];
  const go = (delta: number): void => {
    entries.length += delta;
    if (entries.length > 1) dispatchEvent(new Event('popstate'));
  };
  const pushState = vi.fn((state) => entries.push(state));
  vi.stubGlobal('history', {
    get state() {
      return entries.at(-1);
    },
    pushState,
    replaceState: (state) => entries.splice(-1, 1, state),
    go,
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
      pushState.mockClear();
      flushSync(() => go(-1));
      // Chromium would skip an entry that was added without a tap.
      expect(pushState).not.toHaveBeenCalled();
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

test.each([
  [['dialog'], [[], 'left']],
  [['node'], [[], 'left']],
  [['dialog', 'node'], ['left']],
])('of two screens, %j closed by their own buttons: each press still has one effect', (closed, presses) => {
  const { set, afterBack } = openPage();
  set('node', true);
  set('dialog', true);
  for (const name of closed) set(name, false);
  expect(presses.map(afterBack)).toEqual(presses);
});
