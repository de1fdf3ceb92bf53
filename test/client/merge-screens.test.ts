import { cleanup, fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, expect, test } from 'vitest';
import PairTally from '#client/src/features/wall/canvas/merge/PairTally.svelte';
import { guessesFor } from '#client/src/pages/student/canvas/merge/guess.ts';
import PairGuess from '#client/src/pages/student/canvas/merge/PairGuess.svelte';

afterEach(cleanup);

test('every number of agreeing pairs is in exactly one of at most four guesses', () => {
  for (let pairs = 1; pairs <= 500; pairs++) {
    const guesses = guessesFor(pairs);
    const covered = guesses.flatMap(([from, to]) =>
      Array.from({ length: to - from + 1 }, (_, i) => from + i),
    );
    expect(covered.join()).toBe([...Array(pairs + 1).keys()].join());
    expect(guesses.length).toBe(Math.min(4, pairs + 1));
  }
});

test.each([
  [5, '5 of 8 pairs agreed. You guessed 4–5: right!'],
  [6, '6 of 8 pairs agreed. You guessed 4–5.'],
])('a student’s last guess is compared with the %i pairs that agreed', async (agreed, text) => {
  const { container, rerender } = render(PairGuess, { count: 8, agreed: null, guess: null });
  for (const name of ['0–1', '4–5']) await fireEvent.click(screen.getByRole('button', { name }));
  expect(screen.getByRole('button', { pressed: true }).textContent.trim()).toBe('4–5');
  await rerender({ agreed, guess: 2 });
  expect(container.textContent.replace(/\s+/g, ' ').trim()).toBe(text);
});

test('a right-to-left name is isolated within its list, which keeps the page’s direction', () => {
  const rivals = ['נועה', 'Ben'].map((name) => ({ name, isBot: false }));
  const examples = [{ cell: 0, stage: 'choosing', rivals, agreement: null, kept: null }];
  const { container } = render(PairTally, {
    board: { cellsLeft: 1, pairs: { open: 1, settled: 0, conflicting: 0 }, examples },
  });
  const list = container.querySelector('li bdi');
  expect([list.textContent, list.getAttribute('dir')]).toEqual(['\u2068נועה\u2069 and Ben', 'ltr']);
});
