import { readFileSync } from 'node:fs';
import { render, screen, within } from '@testing-library/svelte';
import { expect, test } from 'vitest';
import { readAddress } from '#client/src/pages/replay/playback/address.ts';
import { chaptersOf } from '#client/src/pages/replay/playback/chapters.ts';
import StoryPlayer from '#client/src/pages/replay/sources/StoryPlayer.svelte';
import { storyOf } from '../story-fixture.ts';

const SAMPLE = JSON.parse(readFileSync('client/public/sample/story.json', 'utf8'));
const COMPARISONS = SAMPLE.chapters.filter(({ kind }) => kind === 'comparison');

function play(chapters: object[], students: number) {
  const loaded = { story: { ...storyOf(chapters), students }, own: null };
  const request = readAddress(loaded.story.id, new URLSearchParams());
  return render(StoryPlayer, { loaded, chapters: chaptersOf(loaded), request, reload: async () => loaded });
}

test.each([
  [0, null],
  [3, '3 students'],
])('the bar of a class with %i students says %s', (students, expected) => {
  play(COMPARISONS, students);
  expect(screen.queryByText(/\d students/)?.textContent ?? null).toBe(expected);
});

test('no two chapters have the same name', () => {
  play([...COMPARISONS, { ...COMPARISONS[0], id: 'again' }], 3);
  const buttons = within(screen.getByRole('navigation', { name: 'Chapters' })).getAllByRole('button');
  expect(buttons.map(({ textContent }) => textContent).slice(0, 3)).toEqual([
    'Comparison',
    'With and without a majority',
    'Comparison (2)',
  ]);
});
