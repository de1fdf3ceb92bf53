import { expect, test } from 'vitest';
import { captionHeadline } from '#client/src/features/slides/caption-headline.ts';
import { sentencesOf } from '#client/src/features/slides/sentences.ts';
import { questionHeadline } from '#client/src/features/slides/slide-headline.ts';
import { afterLiveRound } from '#shared/lessons/after-live-round.ts';
import { UNITS } from '#shared/lessons/courses.ts';
import { parseLesson } from '#shared/teaching/checks/check-lesson.ts';
import { BUILT_IN } from '../lessons/support.ts';
import { questionOf, TERM } from './slide-support.ts';

const ask = (text: string, given: string | null = null) =>
  questionHeadline({ kind: 'question', question: questionOf({ text }), given, scene: null, goal: null });

test.each([
  [['n4 writes in B. ', 'n2 reads. ', 'What now?']],
  [['It takes 1.5 s, e.g. with Dr. Lee’s set-up. ', 'Then it fails']],
  [['Both are told “yours.” ', 'One is wrong.']],
  [['Ada says “Stop. Wait.” ', 'Ben goes on (he is late. Very late).']],
  [['1. Schritt: „Lesen“, z. B. bei n1. ', 'Dann schreiben.']],
  [['网络分区开始。', '谁还能写入？']],
  [['她说“停。等一下。”', '本继续（他迟到了。很晚）。']],
  [['Ada dice «Alto. Espera». ', '¡Ben sigue! ', '¿Qué lee n2?']],
  [['...']],
])('a text is split into the sentences %j', (sentences) => {
  expect(sentencesOf(sentences.join(''))).toEqual(sentences);
});

test('a caption’s first sentence is the headline, unless all of it fits one line', () => {
  expect(captionHeadline('A writes. B reads.')).toEqual({ text: 'A writes. B reads.' });
  expect(captionHeadline('A partition begins. The leader writes blue. It waits.')).toEqual({
    text: 'A partition begins.',
    detail: 'The leader writes blue. It waits.',
  });
});

test('a Chinese character takes the room of two letters', () => {
  const [text, detail] = ['网络分区开始了，两侧互不相通。', '领导者写入蓝色，然后一直等待。'];
  expect(captionHeadline(text + detail)).toEqual({ text, detail });
});

test('a new term opens the sentence, and none of the caption is lost to it', () => {
  const caption = 'Only B can write. It has three of the five nodes.';
  expect(captionHeadline(caption, TERM)).toEqual({ text: caption, term: TERM.name, detail: TERM.definition });
});

test('what is asked is the headline, above its premise and the given fact', () => {
  expect(ask('A partition begins. Then n1 writes blue. What does n2 read?', 'n1 leads.')).toEqual({
    text: 'What does n2 read?',
    detail: 'A partition begins. Then n1 writes blue.',
    stress: 'Given: n1 leads.',
  });
  expect(ask('Get a stale read. The network is partitioned.').text).toBe('Get a stale read.');
});

/** At this length, a headline still has one line of about 38 px on a wall of 1280×720. */
const CORE_HEADLINE_MAX = 55;

test('every headline of the core course fits one line', () => {
  const lessons = BUILT_IN.filter(({ id }) => UNITS.core.includes(id))
    .map((file) => parseLesson(file))
    .flatMap((lesson) => [lesson, afterLiveRound(lesson)]);
  const headlines = lessons.flatMap(({ words }) => {
    const captions = Object.values(words.slides).flatMap((slide) => slide.caption ?? slide.takeaway ?? []);
    const texts = [words.question, words.apply?.question ?? '', ...captions];
    return [words.headline, ...texts.map((text) => ask(text).text)];
  });
  expect(headlines.length).toBeGreaterThan(100);
  expect(headlines.filter(({ length }) => length > CORE_HEADLINE_MAX)).toEqual([]);
});
