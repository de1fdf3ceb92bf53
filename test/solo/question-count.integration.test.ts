import { expect, test } from 'vitest';
import { lessonResultOf } from '#client/src/pages/solo/homework/lesson-result.ts';
import { LESSON_SUMMARIES } from '#shared/lessons/summaries.ts';
import { sweepCases } from '../support/sweep.ts';
import { SoloTab } from './solo-tab.ts';

/** They have marked and unmarked exercises, and a fork. */
const SAMPLE = ['34-quorums-by-hand', '13-press-pay-again'];

test.each(sweepCases(LESSON_SUMMARIES, ({ id }) => SAMPLE.includes(id)))(
  '$id states as many questions as a student has answered at its end',
  async ({ id, questionCount }) => {
    const tab = await SoloTab.open({ lesson: id });
    await tab.play(0);
    const { questions } = lessonResultOf(tab.slide, await tab.questions());
    expect([questionCount, tab.questionCount]).toEqual([questions.length, questions.length]);
  },
);
