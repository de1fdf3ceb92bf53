import { cleanup, render, screen, within } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import Ending from '#client/src/features/wall/ending/Ending.svelte';
import type { LearnedLesson, PodiumPlace } from '#shared/wire/ending.ts';
import { CLASS_ID, freePlay, serveStory, storyOf } from './story-fixture.ts';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const score = (right: number) => ({ right, voters: 10 });
const LESSONS: LearnedLesson[] = [
  {
    title: 'Leaders',
    question: 'Who wins?',
    answer: 'Green wins.',
    takeaway: 'Only a majority may write.',
    term: 'Quorum',
    prediction: [score(2), score(7)],
    apply: score(9),
  },
  {
    title: 'Locks',
    question: 'Is it safe?',
    takeaway: null,
    answer: 'The edit is lost.',
    term: null,
    prediction: [score(4)],
    apply: null,
  },
];
const textOf = (element: Element) => element.textContent.replace(/\s+/g, ' ').trim();

function show(lessons: LearnedLesson[], podium: PodiumPlace[] | null): string {
  return textOf(
    render(Ending, { id: CLASS_ID, ending: { lessons, podium }, origin: 'http://class.test' }).container,
  );
}

test('the ending lists each lesson’s takeaway, or else its question and answer, and adds up the votes of all', () => {
  const text = show(LESSONS, null);
  expect(screen.getAllByRole('listitem').map(textOf)).toEqual([
    'Leaders Quorum Only a majority may write.',
    'Locks Is it safe? The edit is lost.',
    'Right at first 6 of 20',
    'After discussion 11 of 20',
    'Right on a new case 9 of 10',
  ]);
  expect(text).toMatch(/Right at first 6 of 20.*After discussion 11 of 20.*Right on a new case 9 of 10/);
  expect(screen.queryByRole('list', { name: 'Podium' })).toBeNull();
  expect(textOf(screen.getByRole('link', { name: /^Revision/ }))).toBe('Revision page: class.test/revision');
});

test('a place that many share names a few and counts the rest', () => {
  show(LESSONS, [{ right: 3, names: [...'ABCDEFG'] }]);
  expect(textOf(within(screen.getByRole('list', { name: 'Podium' })).getByRole('listitem'))).toMatch(
    /^ABCD and 3 more 1 3 right$/,
  );
});

test('a class without lessons ends with the last chapters of its story', async () => {
  serveStory(() => storyOf([1, 2, 3, 4, 5].map((act) => freePlay(act, { system: `System ${act}` }))));
  expect(show([], null)).toContain('This class is over');
  const titles = await screen.findAllByRole('heading', { level: 3 });
  expect(titles.map(textOf)).toEqual([2, 3, 4, 5].map((act) => `Key–value on System ${act}`));
  expect(screen.getByText('with 1 more run')).not.toBeNull();
});

test('a single run ends with its turns, even if they share an instant', async () => {
  const moments = [
    { kind: 'fact', at: 5000, phase: 'cut', fact: { kind: 'links-cut' } },
    { kind: 'fact', at: 5000, phase: 'healed', fact: { kind: 'untested' } },
  ];
  serveStory(() => storyOf([freePlay(1, { moments })]));
  show([], null);
  expect(await screen.findAllByRole('term')).toHaveLength(2);
});

test('a class that compared its canvas ends with that comparison and the way to the replay', () => {
  const comparison = { picture: { number: 1, size: 4 }, strokes: 68, runs: [] };
  render(Ending, {
    id: CLASS_ID,
    ending: { lessons: [], podium: null, comparison },
    origin: 'http://class.test',
  });
  expect(textOf(screen.getByRole('banner'))).toContain('68 strokes');
  expect(screen.getByRole('link', { name: 'Watch it again' })).not.toBeNull();
});
