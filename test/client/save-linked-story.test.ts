import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import { t } from '#client/src/features/story/saving/messages.ts';
import SaveButton from '#client/src/features/story/saving/SaveButton.svelte';
import { loadForLink } from '#client/src/features/story/story-loader.svelte.ts';
import { ownStoryOf, storyOf } from './story-fixture.ts';

const KEY = 'a-key-of-twenty-letters';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Presses Save in a tab that opened a link earlier. The story has no chapters, so saving it ends in "nothing to save". */
async function saveInOpenTab(isOver: boolean, reply: () => Promise<Response>): Promise<void> {
  vi.stubGlobal('fetch', reply);
  const story = { ...storyOf([]), isOver };
  const loaded = { story, own: ownStoryOf(), linkKey: KEY };
  render(SaveButton, { loaded, request: () => loadForLink(story.id, KEY) });
  await fireEvent.click(screen.getByRole('button', { name: t('save') }));
}

test.each([true, false])('a revoked link saves nothing (the class is over: %s)', async (isOver) => {
  await saveInOpenTab(isOver, async () => new Response(null, { status: 403 }));
  await screen.findByRole('heading', { name: t('refused.title') });
});

test.each([true, false])(
  'without a server, the open story is used (the class is over: %s)',
  async (isOver) => {
    await saveInOpenTab(isOver, () => Promise.reject(new TypeError('Failed to fetch')));
    await screen.findByRole('heading', { name: t('empty.title') });
  },
);

test('a final story does not wait long for a server that never answers', async () => {
  vi.useFakeTimers();
  await saveInOpenTab(true, () => new Promise(() => undefined));
  await vi.advanceTimersByTimeAsync(5000);
  expect(screen.queryByRole('heading', { name: t('empty.title') })).not.toBeNull();
});
