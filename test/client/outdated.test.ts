import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { reloadIfOutdated, watchForUpgrade } from '#client/src/net/outdated.ts';
import { protectTypedText } from '#client/src/pages/console/state/typed-text.ts';
import { loadNotice } from '#client/src/ui/load-notice.svelte.ts';

const reload = vi.fn();
const pageOf = (build: string) => () =>
  Promise.resolve(
    new Response(`<script src="/assets/join-${build}.js"></script><script src="/retry-start.js"></script>`),
  );

beforeEach(() => {
  document.head.innerHTML = '<script type="module" src="/assets/join-before.js"></script>';
  vi.spyOn(location, 'reload').mockImplementation(reload);
});
afterEach(() => {
  document.head.innerHTML = '';
  reload.mockClear();
  loadNotice.close();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.useRealTimers();
  localStorage.clear();
  sessionStorage.clear();
});

/** A part of the page did not load, and the server gives this answer for the page itself. */
async function missAPart(answer: () => Promise<Response>): Promise<void> {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  vi.stubGlobal('fetch', answer);
  await Promise.all([reloadIfOutdated(), vi.advanceTimersByTimeAsync(60_000)]);
}

test('a page that is older than its server reloads, and then only offers to', async () => {
  await missAPart(pageOf('after'));
  expect([reload.mock.calls.length, loadNotice.kind]).toEqual([1, null]);
  vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 5000);
  await missAPart(pageOf('after'));
  expect([reload.mock.calls.length, loadNotice.kind]).toEqual([1, 'newer-build']);
});

test('a page without storage only offers to reload, which would lose its seat or results', async () => {
  vi.stubGlobal('localStorage', undefined);
  await missAPart(pageOf('after'));
  expect([reload.mock.calls.length, loadNotice.kind]).toEqual([0, 'newer-build']);
});

test('a page that has lost the server, or is as new, stays', async () => {
  await missAPart(() => Promise.reject(new TypeError('offline')));
  await missAPart(() => Promise.resolve(new Response('a proxy is ill', { status: 502 })));
  await missAPart(() => Promise.resolve(new Response('<h1>Sign in to the Wi-Fi</h1>')));
  await missAPart(pageOf('before'));
  expect([reload.mock.calls.length, loadNotice.kind]).toEqual([0, null]);
});

test('a page asks again if its first question is lost', async () => {
  await missAPart(vi.fn(pageOf('after')).mockRejectedValueOnce(new TypeError('offline')));
  expect(reload).toHaveBeenCalledOnce();
});

function watchSocket() {
  let setStatus;
  watchForUpgrade({ onStatus: (listener) => ((setStatus = listener), () => undefined) });
  return setStatus;
}

test('a page with two sockets reloads once when its server comes back with another build', async () => {
  const fetchPage = vi.fn(pageOf('after'));
  vi.stubGlobal('fetch', fetchPage);
  const sockets = [watchSocket(), watchSocket()];
  for (const setStatus of sockets) setStatus({ kind: 'online' });
  expect(fetchPage).not.toHaveBeenCalled();
  for (const setStatus of sockets) setStatus({ kind: 'lost', because: 'draining' });
  for (const setStatus of sockets) setStatus({ kind: 'online' });
  await expect.poll(() => reload.mock.calls.length).toBe(1);
  expect(loadNotice.kind).toBe(null);
});

test('a refused page offers a reload if a cache still answers with its own build', async () => {
  vi.stubGlobal('fetch', pageOf('before'));
  watchSocket()({ kind: 'lost', because: 'outdated' });
  await expect.poll(() => loadNotice.kind).toBe('newer-build');
  expect(reload).not.toHaveBeenCalled();
});

test('a console asks first while it shows typed text', async () => {
  onTestFinished(protectTypedText());
  const field = document.body.appendChild(document.createElement('textarea'));
  field.value = 'Why did B get an error?';
  field.dispatchEvent(new InputEvent('input', { bubbles: true }));
  await missAPart(pageOf('after'));
  expect([reload.mock.calls.length, loadNotice.kind]).toEqual([0, 'newer-build']);
  field.remove();
  await missAPart(pageOf('after'));
  expect(reload).toHaveBeenCalledOnce();
});
