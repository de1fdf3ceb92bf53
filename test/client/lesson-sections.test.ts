import { expect, test } from 'vitest';
import { sectionsOf, type Order } from '../../client/src/features/lesson-picker/sections.ts';
import { lessonsWords } from '../../client/src/features/lesson-picker/words.ts';
import { LESSONS } from '../../shared/lessons/index.ts';

test('each lesson is offered once, by topic, by time and in the semester', () => {
  const offered = LESSONS.map(({ id, minutes }) => {
    return { id, minutes, title: id, question: '', interview: '', answer: '', system: 'etcd', nodes: 5 };
  });
  const all = offered.map(({ id }) => id);
  const inOrder = (order: Order) =>
    sectionsOf(offered, order).flatMap(({ lessons }) => lessons.map(({ id }) => id));
  for (const order of ['topic', 'time', 'semester'] as const)
    expect(inOrder(order).toSorted()).toEqual(all.toSorted());
  expect(inOrder('evening')).toHaveLength(11);
  expect(Object.keys(lessonsWords.about)).toEqual(Object.keys(lessonsWords.orders));
});
