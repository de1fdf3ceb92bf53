import { describe, expect, test } from 'vitest';
import { afterLiveRound } from '#shared/lessons/after-live-round.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { explanationOf } from '#shared/teaching/explanation.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { slideId } from '#shared/teaching/slide-spec.ts';
import { BUILT_IN, LISTED } from './support.ts';

const sentencesOf = (text = '') => text.split(/(?<=[.?])\s+/).filter((sentence) => sentence.length > 30);

test('every built-in lesson states its purpose', () => {
  const without = BUILT_IN.filter(({ words }) => words.slides.lobby?.explanation === undefined);
  expect(without.map(({ id }) => id)).toEqual([]);
});

describe.each(LISTED.map((file) => [file.id, file] as const))('%s', (_, file) => {
  const full = parseLesson(file);
  const versions = [full, afterLiveRound(full)];
  const slidesWhere = (isFaulty) =>
    versions.flatMap((lesson) =>
      planOf(lesson)
        .slides.filter((slide) => isFaulty(slide, explanationOf(lesson, slide)?.paragraphs.join(' ')))
        .map(({ spec }) => slideId(spec)),
    );

  test('explains every slide, also after a live round', () => {
    expect(slidesWhere((_slide, explanation) => !explanation)).toEqual([]);
  });

  test('says on its result why it came out so', () => {
    expect(slidesWhere(({ spec, words }) => spec.kind === 'result' && !words.reason)).toEqual([]);
  });

  test('has no note that repeats a sentence of its explanation', () => {
    const repeats = ({ words }, explanation) =>
      sentencesOf(words.say).some((sentence) => explanation?.includes(sentence));
    expect(slidesWhere(repeats)).toEqual([]);
  });
});
