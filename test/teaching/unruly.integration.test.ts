import { expect, test } from 'vitest';
import { BUILT_IN } from '../lessons/support.ts';
import { sweepUntil } from '../support/sweep.ts';
import { classOfSeed, giveUnrulyLesson } from './unruly-class.ts';

const SEEDS = [4, 5, 12, 19, 21, 33, 34, 37, 41, 51, 64];
const EXPECTED = [
  'kill',
  'stall',
  'tap anything',
  'tap a card',
  'leave',
  'arrive',
  'restart',
  'poll',
  'a right answer',
  'a wrong answer',
  'an undisturbed run',
];

test('an unruly class keeps its answers to exercises', async () => {
  const file = BUILT_IN.find(({ id }) => id === '34-quorums-by-hand');
  expect(await giveUnrulyLesson(1, { file, students: 5 })).toContain('vote');
});

test('unruly classes finish their lessons, and are graded correctly', async () => {
  const seen = new Set<string>();
  for (const position of sweepUntil(SEEDS.length, () => EXPECTED.every((event) => seen.has(event)), 0)) {
    const seed = SEEDS[position];
    const { file, students } = classOfSeed(seed);
    const happened = await giveUnrulyLesson(seed).catch((cause) => {
      throw new Error(`seed ${seed}: ${file.id} with ${students} students`, { cause });
    });
    for (const event of happened) seen.add(event);
  }
  expect([...seen]).toEqual(expect.arrayContaining(EXPECTED));
});
