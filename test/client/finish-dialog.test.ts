import { readFileSync } from 'node:fs';
import { cleanup, render, screen } from '@testing-library/svelte';
import { createRawSnippet } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import FinishDialog from '#client/src/pages/console/panels/menu/FinishDialog.svelte';
import { classPath } from '#client/src/ui/router.ts';
import { CLASS_ID } from './story-fixture.ts';

const SUMMARY = {
  ...JSON.parse(readFileSync('client/public/sample/class.json', 'utf8')),
  id: CLASS_ID,
  expires: '2026-10-01T08:00:00.000Z',
  keepDays: 30,
  keepDaysMin: 30,
  keepDaysMax: 180,
};

const NO_EXPIRY = { expires: null, keepDays: null, keepDaysMin: null, keepDaysMax: null };

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

/** `summary`: null if the server does not answer. */
function finish({ isLinkSaved = false, isPresenting = false }, summary: object | null = {}) {
  const fetch = vi.fn(async () =>
    summary === null ? Response.error() : Response.json({ ...SUMMARY, ...summary }),
  );
  vi.stubGlobal('fetch', fetch);
  const leave = vi.spyOn(location, 'assign').mockImplementation(() => undefined);
  render(FinishDialog, {
    classroom: { overlay: 'finish', isPresenting, setOverlay: () => undefined },
    classId: CLASS_ID,
    secret: 'secret',
    isLinkSaved,
    privateLink: createRawSnippet(() => ({ render: () => '<p>The link</p>' })),
  });
  return { fetch, leave };
}

const offers = () => ['The link', 'Keep longer'].filter((text) => screen.queryByText(text) !== null);

test.each([
  ['an unsaved link and the default expiry', false, {}, ['The link', 'Keep longer']],
  ['a saved link', true, {}, ['Keep longer']],
  ['a class that is kept longer already', false, { keepDays: 90 }, ['The link']],
  ['a server that does not answer', false, null, ['The link']],
])('with %s, it offers what is missing', async (_, isLinkSaved, summary, expected) => {
  const { leave } = finish({ isLinkSaved }, summary);
  await screen.findByText('Go to the class’s page');
  expect([offers(), leave.mock.calls]).toEqual([expected, []]);
});

test.each([{ keepDays: 90 }, { keepDaysMax: 30 }, { students: 0 }, NO_EXPIRY])(
  'with a saved link and %j, it goes to the class’s page at once',
  async (summary) => {
    const { leave } = finish({ isLinkSaved: true }, summary);
    await vi.waitFor(() => expect(leave).toHaveBeenCalledWith(classPath(CLASS_ID)));
    expect(offers()).toEqual([]);
  },
);

test('a projected screen shows neither offer, and stays on the wall', async () => {
  const { fetch, leave } = finish({ isPresenting: true });
  await expect(screen.findByText('Go to the class’s page', {}, { timeout: 100 })).rejects.toThrow();
  expect([offers(), fetch.mock.calls, leave.mock.calls]).toEqual([[], [], []]);
});
