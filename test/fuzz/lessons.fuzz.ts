import { test } from 'vitest';
import { stretches } from '../support/long-fuzz.ts';
import { classOfSeed, giveUnrulyLesson } from '../teaching/unruly-class.ts';

/** A lesson takes much longer than a run of one system: 10,000 seeds stand for 1,000 lessons. */
const TIMES = 0.1;

const classes = stretches(1, TIMES).map(({ first: seed }) => {
  const { file, students } = classOfSeed(seed);
  return { seed, lesson: file.id, students };
});

test.each(classes)('seed $seed: $lesson in an unruly class of $students', async ({ seed }) => {
  await giveUnrulyLesson(seed);
});
