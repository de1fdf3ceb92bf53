import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { OfflineError, retryLoad } from '#client/src/ui/retry-load.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each([
  ['waits out a lost connection', new OfflineError(), 'loaded'],
  ['gives up on any other failure', new TypeError(), 'failed'],
])('loading a screen %s', async (_name, error, expected) => {
  const load = vi.fn().mockRejectedValue(error);
  const outcome = retryLoad(load).catch(() => 'failed');
  await vi.advanceTimersByTimeAsync(120_000);
  load.mockResolvedValue('loaded');
  await vi.runAllTimersAsync();
  expect(await outcome).toBe(expected);
});
