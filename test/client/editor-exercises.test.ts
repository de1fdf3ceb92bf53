import { expect, test } from 'vitest';
import { removeRun, removeSlide } from '#client/src/pages/editor/edits.ts';
import { releasedLesson } from '../lessons/support.ts';
import { play } from './editor-support.ts';

test('an exercise stays until its last reveal, its design or one of its runs is removed', () => {
  const lesson = releasedLesson('34-quorums-by-hand');
  const exercises = () => lesson.slides.filter(({ kind }) => kind === 'exercise').map(({ id }) => id);
  expect(removeSlide(lesson, 'one-write')).toBeNull();
  expect(exercises()).toEqual(['design', 'attack', 'sizes']);
  expect(removeSlide(lesson, 'designs')).toContain('exercise');
  expect(exercises()).toEqual(['sizes']);
  removeRun(lesson, 'w5-split');
  expect(exercises()).toEqual([]);
  expect(play(lesson).problem).toBeNull();
});
