import { flushSync } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import { BacklogWatch } from '#client/src/diagrams/cluster/motion/backlog-watch.svelte.ts';

test('a backlog that has been delivered counts as drawn until its last message arrives, or the next cut', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  let hasArrived = $state(false);
  let watch: BacklogWatch;
  onTestFinished($effect.root(() => void (watch = new BacklogWatch(() => hasArrived))));
  const isDrawnAfter = (change: () => unknown): boolean => {
    change();
    flushSync();
    return watch.isDrawn;
  };
  watch.endsAt = () => performance.now() + 800;

  expect(isDrawnAfter(() => (hasArrived = true))).toBe(true);
  expect(isDrawnAfter(() => vi.advanceTimersByTime(799))).toBe(true);
  expect(isDrawnAfter(() => vi.advanceTimersByTime(1))).toBe(false);
  expect([false, true, false].map((value) => isDrawnAfter(() => (hasArrived = value)))).toEqual([
    false,
    true,
    false,
  ]);
});
