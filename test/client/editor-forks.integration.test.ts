import { expect, test } from 'vitest';
import { removeRun, removeSlide, splitSlide } from '#client/src/pages/editor/edits.ts';
import { optionText } from '#client/src/pages/editor/forks.ts';
import { builtIn, play } from './editor-support.ts';

const { options } = builtIn(13).words.slides.policy;
const indexOf = (lesson, id: string): number => lesson.slides.findIndex((slide) => slide.id === id);
const forkOf = (lesson) => lesson.slides.find(({ kind }) => kind === 'fork');

test('both halves of a split scene stay in their branch', () => {
  const lesson = builtIn(13);
  const index = indexOf(lesson, 'give-up');
  splitSlide(lesson, index);
  expect([optionText(lesson, index), optionText(lesson, index + 1)]).toEqual([
    options['give-up'],
    options['give-up'],
  ]);
  expect(play(lesson).problem).toBeNull();
});

test('an option goes with its last slide, and the fork when one option is left', () => {
  const lesson = builtIn(13);
  expect(removeSlide(lesson, 'plain-retry')).toBeNull();
  expect(removeSlide(lesson, 'persist')).toContain(`“${options.persist}” had no slide left`);
  expect(forkOf(lesson).branches).toEqual(['ids', 'give-up']);
  expect(play(lesson).problem).toBeNull();

  expect(removeSlide(lesson, 'give-up')).toContain('The vote on what to play was removed');
  expect(forkOf(lesson)).toBeUndefined();
  expect(play(lesson).problem).toBeNull();
});

test('removing a fork keeps the slides of its branches', () => {
  const lesson = builtIn(13);
  const count = lesson.slides.length;
  expect(removeSlide(lesson, 'policy')).toContain('Every class now sees');
  expect(lesson.slides).toHaveLength(count - 1);
  expect(play(lesson).problem).toBeNull();
});

test('removing a run removes its option, and its picture on the fork', () => {
  const lesson = builtIn(13);
  removeSlide(lesson, 'policies');
  expect(removeRun(lesson, 'give-up')).toContain('“Never retry” had no slide left');
  expect(forkOf(lesson)).toMatchObject({ branches: ['ids', 'persist'], about: undefined });
  expect(play(lesson).problem).toBeNull();
});
