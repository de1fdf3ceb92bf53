import { expect, test } from 'vitest';
import { lessonResultOf, liveRoundResultOf } from '#client/src/pages/solo/homework/lesson-result.ts';
import { updateResult, type LessonResult } from '#client/src/features/results/result-file.ts';
import { OPENING_ROUNDS } from '#shared/lessons/courses.ts';
import { SoloTab } from './solo-tab.ts';

/** Reports each slide as the page does, with the second choice for every question. */
async function resultOf(lesson: string): Promise<LessonResult> {
  const tab = await SoloTab.open({ lesson });
  let result: LessonResult | undefined;
  while (tab.notes.next.does !== 'end') {
    const { index } = tab.slide;
    await tab.play(1, () => tab.slide.index > index || tab.notes.next.does === 'end');
    const { exercise } = tab.phones[0].latest.activity.activity;
    const revealed = exercise?.isRevealed ? exercise : null;
    result = updateResult(result, lessonResultOf(tab.slide, await tab.questions(), revealed));
  }
  return result;
}

test('a result has the student’s W and R, but not their attack', async () => {
  const { designs, questions } = await resultOf('34-quorums-by-hand');
  expect(designs.map(({ answer }) => answer)).toEqual(['W = 1, R = 2']);
  expect(questions.map(({ text }) => text)).not.toContain(designs[0].text);
});

test('a result has the student’s choice for each feature of a shop', async () => {
  const { designs } = await resultOf('23-one-shop-two-stores');
  expect(designs.length).toBeGreaterThan(1);
  for (const { answer } of designs) expect(answer).toMatch(/AP/);
});

test('the shop round reports its design without a mark', () => {
  const design = { price: 'ap', review: 'ap', stock: 'cp', card: 'cp' } as const;
  expect(liveRoundResultOf(OPENING_ROUNDS[2], [], true, design)).toMatchObject({
    questions: [],
    designs: [{ answer: 'price: AP, review: AP, stock: CP, card: CP' }],
  });
});
