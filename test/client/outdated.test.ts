import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { reloadWhenOutdated } from '#client/src/net/outdated.ts';

const reload = vi.fn();

beforeEach(() => {
  document.head.innerHTML = '<script type="module" src="/assets/join-before.js"></script>';
  vi.spyOn(location, 'reload').mockImplementation(reload);
  reloadWhenOutdated();
});
afterEach(() => {
  document.head.innerHTML = '';
  reload.mockClear();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** A part of the page cannot be had, while the server answers so. */
async function missAPart(answer: () => Promise<Response>): Promise<void> {
  const asked = vi.fn(answer);
  vi.stubGlobal('fetch', asked);
  dispatchEvent(new Event('vite:preloadError'));
  await vi.waitFor(() => expect(asked).toHaveBeenCalled());
  await new Promise((resolve) => setTimeout(resolve, 20));
}

test('a page that is older than its server makes room for the new one', async () => {
  await missAPart(() => Promise.resolve(new Response('<script src="/assets/join-after.js"></script>')));
  expect(reload).toHaveBeenCalled();
});

test('a page that has lost the server, or is as new, stays', async () => {
  await missAPart(() => Promise.reject(new TypeError('offline')));
  await missAPart(() => Promise.resolve(new Response('a proxy is ill', { status: 502 })));
  await missAPart(() => Promise.resolve(new Response('<script src="/assets/join-before.js"></script>')));
  expect(reload).not.toHaveBeenCalled();
});
