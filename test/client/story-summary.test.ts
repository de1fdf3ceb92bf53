import { cleanup, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test, vi } from 'vitest';
import ClassSummary from '#client/src/features/story/ClassSummary.svelte';
import { sectionsOf } from '#client/src/features/story/sections.ts';
import StoryDocument from '#client/src/features/story/saving/StoryDocument.svelte';
import StorySummary from '#client/src/features/story/StorySummary.svelte';
import { CLASS_ID, freePlay, ownStoryOf, serveStory, storyOf } from './story-fixture.ts';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const items = async () =>
  (await screen.findAllByRole('listitem')).map((item) => item.textContent.replace(/\s+/g, ' ').trim());

test.each([
  [{ abandoned: 2 }, '1 refused, 3 unanswered'],
  [{}, '4 refused or unanswered'],
])('writes that timed out without an effect are never counted as refused: %o', async (known, counts) => {
  const totals = { clusters: 1, writes: { ok: 5, fail: 3, info: 1, lost: 0, ...known }, conflicts: 0 };
  serveStory(() => storyOf([freePlay(1, { totals })]));
  render(ClassSummary, { id: CLASS_ID, isOver: true });
  expect((await items())[0]).toContain(`5 confirmed, ${counts}, 0 confirmed but lost`);
});

test('every chapter has its name, what became of its writes, and the way to its replay', async () => {
  const lossy = { clusters: 20, writes: { ok: 16, fail: 0, info: 1, lost: 5 }, conflicts: 2 };
  const idle = { clusters: 1, writes: { ok: 0, fail: 0, info: 0, lost: 0 }, conflicts: 0 };
  serveStory(() =>
    storyOf([freePlay(1, { totals: idle }), freePlay(2, { system: 'Cassandra', totals: lossy })]),
  );
  render(ClassSummary, { id: CLASS_ID, isOver: true });
  expect(await items()).toEqual([
    'Key–value on etcd Nobody wrote anything.',
    'Key–value on Cassandra Writes: 16 confirmed, 0 refused, 1 unanswered, 5 confirmed but lost. 2 conflicts. The counts cover 20 clusters.',
  ]);
  expect(screen.getAllByRole('link').map((link) => link.getAttribute('href'))).toEqual(
    ['1-1', '2-1'].map((step) => `/replay/${CLASS_ID}?step=${step}`),
  );
});

test('a lesson’s text is marked as English, and the page’s own words and a teacher’s poll are not', () => {
  const question = {
    number: 1,
    act: 1,
    lesson: 'own',
    lessonTitle: 'EN title',
    text: 'EN question',
    kind: 'choice',
    choices: ['EN yes', 'EN no'],
    unit: '',
    gradable: true,
    right: [1, 0],
    found: null,
    by: null,
    why: 'EN why',
    mine: [1, 0],
    isRight: true,
    votes: [{ counts: [2, 1], right: 2, graded: 3 }],
  };
  const poll = {
    ...question,
    number: 2,
    lesson: null,
    lessonTitle: null,
    gradable: false,
    isRight: null,
    text: 'Kaffee?',
    choices: ['Ja', 'Nein'],
    right: [0, 0],
    why: null,
  };
  const learned = {
    answer: 'EN answer',
    term: 'EN term',
    definition: 'EN definition',
    takeaway: 'EN takeaway',
  };
  const lesson = freePlay(1, {
    kind: 'lesson',
    title: 'EN title',
    prediction: 1,
    learned,
    questions: [question, poll],
  });
  const loaded = { story: storyOf([lesson]), own: ownStoryOf([question, poll]) };
  render(StorySummary, { loaded });
  render(StoryDocument, { sections: sectionsOf(loaded) });

  // A saved chapter as a whole has the language of the page's own words, which is English here too.
  const marked = [...document.body.querySelectorAll('[lang="en"]:not([data-chapter])')];
  expect(
    marked.map(({ textContent }) => textContent.trim()).filter((text) => !text.startsWith('EN ')),
  ).toEqual([]);
  expect(document.body.textContent).toContain('Your answer: EN no → EN yes');
  for (const element of marked) element.textContent = '';
  expect(document.body.textContent).toContain('Kaffee?');
  expect(document.body.textContent).not.toContain('EN ');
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
