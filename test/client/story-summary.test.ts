import { cleanup, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import ClassSummary from '../../client/src/features/story/ClassSummary.svelte';
import { CLASS_ID, freePlay, serveStory, storyOf } from './story-fixture.ts';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const items = async () =>
  (await screen.findAllByRole('listitem')).map((item) => item.textContent.replace(/\s+/g, ' ').trim());

test('every chapter has its name, what became of its writes, and the way to its replay', async () => {
  const lossy = { clusters: 20, writes: { ok: 16, fail: 0, info: 1, lost: 5 }, conflicts: 2 };
  const idle = { clusters: 1, writes: { ok: 0, fail: 0, info: 0, lost: 0 }, conflicts: 0 };
  serveStory(() =>
    storyOf([freePlay(1, { totals: idle }), freePlay(2, { system: 'Cassandra', totals: lossy })]),
  );
  render(ClassSummary, { id: CLASS_ID, isOver: true });
  expect(await items()).toEqual([
    'Key–value on etcd Nobody wrote anything.',
    'Key–value on Cassandra Writes: 16 confirmed, 0 failed, 1 with an unknown outcome, 5 confirmed but lost. 2 conflicts. The counts cover 20 clusters.',
  ]);
  expect(screen.getAllByRole('link').map((link) => link.getAttribute('href'))).toEqual(
    ['1-1', '2-1'].map((step) => `/replay/${CLASS_ID}?step=${step}`),
  );
});

test('a chapter that is still being replayed says so, and is asked for until it has arrived', async () => {
  vi.useFakeTimers({ shouldAdvanceTime: true });
  let state = 'preparing';
  const fetch = serveStory(() => storyOf([freePlay(1, { state })]));
  render(ClassSummary, { id: CLASS_ID, isOver: true });
  expect(await items()).toEqual([expect.stringContaining('being replayed')]);
  state = 'ready';
  await vi.advanceTimersByTimeAsync(1500);
  await expect.poll(items).toEqual([expect.not.stringContaining('being replayed')]);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(fetch).toHaveBeenCalledTimes(2);
  vi.useRealTimers();
});
