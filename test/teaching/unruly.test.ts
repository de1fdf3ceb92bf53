import { expect, test } from 'vitest';
import { classOfSeed, giveUnrulyLesson } from './unruly-class.ts';

const SEEDS = [4, 5, 12, 19, 21, 33, 34, 37, 41, 51, 64];

test('unruly classes finish their lessons, and are graded correctly', async () => {
  const seen = new Set<string>();
  for (const seed of SEEDS) {
    const { file, students } = classOfSeed(seed);
    const happened = await giveUnrulyLesson(seed).catch((cause) => {
      throw new Error(`seed ${seed}: ${file.id} with ${students} students`, { cause });
    });
    for (const event of happened) seen.add(event);
  }
  const expected = ['kill', 'stall', 'tap anything', 'tap a card', 'leave', 'arrive', 'restart', 'poll'];
  expect([...seen]).toEqual(
    expect.arrayContaining([...expected, 'a right answer', 'a wrong answer', 'an undisturbed run']),
  );
});
