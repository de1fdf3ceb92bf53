import { expect, test } from 'vitest';
import { CATALOGUE } from '#client/src/features/lesson-picker/catalogue.ts';
import { dryRun } from '#client/src/features/lesson-picker/dry-run.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import { slideId } from '#shared/teaching/slide-spec.ts';
import { sweepEvery } from '../support/sweep.ts';
import { EXAMPLE } from './example.ts';

const lessonOf = (number: string) => CATALOGUE.find(({ id }) => id.startsWith(number)).file;
const deckOf = (lesson: object) => dryRun(JSON.stringify(lesson)).played.deck;

test('every slide of a built-in lesson has an ID of its own to link to', () => {
  for (const { file } of CATALOGUE) {
    const ids = planOf(file).slides.map(({ spec }) => slideId(spec));
    expect(ids, file.id).toEqual([...new Set(ids)]);
  }
});

test('a deck has every branch of a fork, and states both answers', () => {
  const lesson = lessonOf('13');
  const { slides } = deckOf(lesson);
  expect(slides.map(({ id }) => id)).toEqual(
    planOf(lesson)
      .slides.slice(1)
      .map(({ spec }) => slideId(spec)),
  );
  expect(slides.flatMap(({ content }) => content.answer ?? [])).toEqual([
    lesson.words.choices[lesson.expected],
    lesson.words.apply.choices[lesson.apply.expected],
  ]);
});

test.each(sweepEvery(2, ['05', '13', '34', '35', '36', '37']))(
  'without answers, lesson %s keeps its questions and loses their results',
  (number) => {
    const lesson = lessonOf(number);
    const kept = deckOf(lesson).slides.filter(({ givesAnswer }) => !givesAnswer);
    expect(new Set(kept.map(({ content }) => content.kind))).toEqual(new Set(['scene', 'question']));
    const ids = kept.map(({ id }) => id);
    expect(ids.slice(ids.indexOf('question'))).toEqual(
      lesson.apply === undefined ? ['question'] : ['question', 'apply'],
    );
    expect(kept.flatMap(({ content }) => content.exercise?.display.results ?? [])).toEqual([]);
  },
);

test('slides about a class’s own decisions and votes are left out and counted', () => {
  const boxOffice = deckOf(lessonOf('31'));
  expect(boxOffice.slides.map(({ id }) => id)).toEqual([
    'practice',
    'question',
    'refusing',
    'selling',
    'result',
    'apply',
    'overdraft',
    'summary',
  ]);
  expect(boxOffice.omitted).toBe(13);
  const reveals = deckOf(lessonOf('34')).slides.filter(({ content }) => content.kind === 'reveal');
  expect(reveals.length).toBeGreaterThan(0);
  expect(reveals.map(({ content }) => content.exercise.show)).not.toContain(null);
});

test('a lesson file without slides of its own gets a deck too', () => {
  const { slides, omitted } = deckOf(EXAMPLE);
  expect(omitted).toBe(0);
  expect(new Set(slides.map(({ id }) => id)).size).toBe(slides.length);
  expect(slides.find(({ id }) => id === 'result').content.answer).toBe(
    EXAMPLE.words.choices[EXAMPLE.expected],
  );
});
