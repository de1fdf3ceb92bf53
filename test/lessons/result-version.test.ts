import { expect, test } from 'vitest';
import { resultVersion } from '#shared/lessons/result-version.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { BUILT_IN } from './support.ts';

test.each([
  ['01-who-may-write', '6da7ad9b'],
  ['05-both-said-yes', '46047183'],
  ['23-one-shop-two-stores', '3ac2abcf'],
  ['34-quorums-by-hand', '9e3f2e42'],
  ['35-merging-by-hand', 'f0a5011d'],
  ['36-could-one-copy', 'de878b20'],
  ['37-nobody-has-both', '4e8247be'],
])('results of %s keep the version of release 0.9.0, unless a teacher edits it', (id, released) => {
  const lesson = parseLesson(BUILT_IN.find((file) => file.id === id));
  expect(resultVersion(lesson)).toBe(released);
  expect(resultVersion({ ...lesson, words: { ...lesson.words, question: 'Why?' } })).not.toBe(released);
});
