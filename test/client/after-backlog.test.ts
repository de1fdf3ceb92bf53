import { render } from '@testing-library/svelte';
import { createRawSnippet, flushSync } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import AfterBacklog from '#client/src/diagrams/cluster/motion/AfterBacklog.svelte';

test('a copy changes at once, except while a backlog is on its way to it', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  let shown: () => string;
  const children = createRawSnippet((value: () => string) => ((shown = value), { render: () => '<p></p>' }));
  const arrivals: number[] = [];
  const { rerender } = render(AfterBacklog, { value: 'red', arrivals: () => arrivals, children });
  await rerender({ value: 'teal' });
  expect(shown()).toBe('teal');

  arrivals.push(performance.now() + 800);
  await rerender({ value: 'blue' });
  vi.advanceTimersByTime(700);
  await rerender({ value: 'purple' });
  expect(shown()).toBe('teal');
  vi.advanceTimersByTime(100);
  flushSync();
  expect(shown()).toBe('purple');
});
