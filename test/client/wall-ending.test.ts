import { cleanup, render, screen, within } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import Ending from '../../client/src/pages/wall/Ending.svelte';
import type { LearnedLesson, PodiumPlace } from '../../shared/wire/ending.ts';

afterEach(cleanup);

const score = (right: number) => ({ right, voters: 10 });
const LESSONS: LearnedLesson[] = [
  {
    title: 'Leaders',
    answer: 'Green wins.',
    term: 'Quorum',
    prediction: [score(2), score(7)],
    apply: score(9),
  },
  { title: 'Locks', answer: 'The edit is lost.', term: null, prediction: [score(4)], apply: null },
];
const textOf = (element: Element) => element.textContent.replace(/\s+/g, ' ').trim();

function show(lessons: LearnedLesson[], podium: PodiumPlace[] | null): string {
  return textOf(
    render(Ending, { acts: [], ending: { lessons, podium }, origin: 'http://class.test' }).container,
  );
}

test('the ending lists each lesson, and adds up the votes of all', () => {
  const text = show(LESSONS, null);
  expect(screen.getAllByRole('listitem').map(textOf)).toEqual([
    'Leaders Quorum Green wins.',
    'Locks The edit is lost.',
  ]);
  expect(text).toMatch(/Right at first 6 of 20.*After discussion 11 of 20.*Right on a new case 9 of 10/);
  expect(screen.queryByRole('list', { name: 'Podium' })).toBeNull();
});

test('a place that many share names a few and counts the rest', () => {
  show(LESSONS, [{ right: 3, names: [...'ABCDEFG'] }]);
  expect(textOf(within(screen.getByRole('list', { name: 'Podium' })).getByRole('listitem'))).toMatch(
    /^ABCD and 3 more 1 3 right$/,
  );
});

test('a class without lessons ends with its acts', () => {
  expect(show([], null)).toContain('This class is over');
});

test('a class that compared its canvas ends with that comparison and the way to the replay', () => {
  const comparison = { picture: { number: 1, size: 4 }, strokes: 68, runs: [] };
  render(Ending, {
    acts: [],
    ending: { lessons: [], podium: null, comparison },
    origin: 'http://class.test',
  });
  expect(textOf(screen.getByRole('main'))).toContain('68 strokes');
  expect(screen.getByRole('link', { name: 'Watch it again' })).not.toBeNull();
});
