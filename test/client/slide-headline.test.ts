import { expect, test } from 'vitest';
import { captionHeadline, reasonFrom } from '#client/src/features/slides/caption-headline.ts';
import { headerSizeOf } from '#client/src/features/slides/header-size.ts';
import { sentencesOf } from '#client/src/features/slides/sentences.ts';
import { questionHeadline } from '#client/src/features/slides/slide-headline.ts';
import { questionOf } from './slide-support.ts';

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

test('an explanation stands in for a reason with as many whole sentences as fit two lines', () => {
  const [first, second] = ['B has three of the five nodes. ', 'So only B can confirm a write. '];
  expect(reasonFrom(`${first}${second}${'It goes on and on, '.repeat(8)}and on.`)).toBe(
    (first + second).trim(),
  );
});

test('what is asked is the headline, above its premise and the given fact', () => {
  expect(ask('A partition begins. Then n1 writes blue. What does n2 read?', 'n1 leads.')).toEqual({
    text: 'What does n2 read?',
    detail: 'A partition begins. Then n1 writes blue.',
    stress: 'Given: n1 leads.',
  });
});

test('without a question mark the last sentence asks, but a goal begins with its task', () => {
  expect(ask('The network is partitioned. Name the stale value.').text).toBe('Name the stale value.');
  const question = questionOf({ text: 'Get a stale read. The network is partitioned.', kind: 'goal' });
  expect(questionHeadline({ kind: 'question', question, given: null, scene: null, goal: null }).text).toBe(
    'Get a stale read.',
  );
});

test.each([
  ['usual', 60, 160],
  ['usual', 120, 90],
  ['roomy', 120, 160],
  ['tall', 100, 260],
])('the header is %s for a headline of %i characters above %i', (size, headline, sentence) => {
  expect(headerSizeOf({ text: 'x'.repeat(headline), detail: 'x'.repeat(sentence) })).toBe(size);
});
