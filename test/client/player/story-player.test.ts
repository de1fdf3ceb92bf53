import { readFileSync } from 'node:fs';
import { fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { readAddress } from '#client/src/pages/replay/playback/address.ts';
import { chaptersOf } from '#client/src/pages/replay/playback/chapters.ts';
import StoryPlayer from '#client/src/pages/replay/sources/StoryPlayer.svelte';
import AddressButton from '#client/src/pages/replay/tools/AddressButton.svelte';
import { announcements } from '#client/src/ui/announce.svelte.ts';
import { CLASS_ID, ownStoryOf, storyOf } from '../story-fixture.ts';

const SAMPLE = JSON.parse(readFileSync('client/public/sample/story.json', 'utf8'));
const READS = { ...SAMPLE.chapters.find(({ board }) => board === 'reads'), recording: CLASS_ID };
const requestFor = (step: string) => readAddress(CLASS_ID, new URLSearchParams({ step }));
const press = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }));

/** The story of a student who was told one stale price. Its recording never arrives. */
function playOwnReads(step: string): void {
  vi.stubGlobal('fetch', () => new Promise(() => {}));
  const content = { reads: [['cut', 'own', 'stale', 10, 12, 0, true]], prediction: null };
  const own = { ...ownStoryOf(), parts: [{ chapter: READS.id, recording: CLASS_ID, node: 'n2', content }] };
  const loaded = { story: storyOf([READS]), own, seat: { code: 'K7M2QX', token: 't' } };
  const request = requestFor(`${READS.id}/${step}`);
  render(StoryPlayer, { loaded, chapters: chaptersOf(loaded), request, reload: async () => loaded });
}

afterEach(() => vi.unstubAllGlobals());

test('a student’s own slow motion pauses the player', async () => {
  playOwnReads('own');
  await press('Play');
  screen.getByRole('button', { name: 'Pause' });
  await press('Slow motion');
  expect(screen.queryByRole('button', { name: 'Pause' })).toBeNull();
});

test('the reads round ends with the wall’s plot, and its prediction is spoken with the answer', async () => {
  playOwnReads('result');
  screen.getByText('True price');
  await press('Next moment');
  expect(announcements.polite.text).toContain('Answer: Own copy: an old price. Majority: not served.');
});

test.each([
  [null, /^http:\/\/localhost/, /works only on this computer/],
  ['https://class.example', /^https:\/\/class\.example\/replay\/sample\?at=5$/, /has been copied/],
])(
  'at the server’s own computer with the public origin %s, Copy link copies %s',
  async (origin, link, notice) => {
    if (origin !== null) {
      const meta = Object.assign(document.createElement('meta'), { name: 'public-origin', content: origin });
      document.head.append(meta);
      onTestFinished(() => meta.remove());
    }
    render(AddressButton, { address: '/replay/sample?at=5', isPlaying: true, isShown: true });
    await press('Copy link');
    await expect.poll(() => announcements.polite.text).toMatch(notice);
    expect(await navigator.clipboard.readText()).toMatch(link);
  },
);
