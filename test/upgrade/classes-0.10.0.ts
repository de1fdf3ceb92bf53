import path from 'node:path';
import { expect, test } from 'vitest';
import { wordQuestion } from '#shared/teaching/guidance/wording.ts';
import { inScope, loadLanguage } from '#shared/text/scope.ts';
import { FAST } from './canvas-client.ts';
import { testAfterRounds } from './classes-0.9.0.ts';
import { studentIn } from './client.ts';
import { fixturesOf, readJson } from './fixtures.ts';
import { marksIn, resumeLater, type Serve } from './resume-class.ts';
import { moveRound, waitForOwn, waitForPhase } from './round-client.ts';

/** Tests that the classes which version 0.10.0 left in a store open whole and can be finished. */
export function testClassesOf0100(store: 'folder' | 'redis', serve: Serve): void {
  const fixture = (name: string) => path.join(fixturesOf('0.10.0'), store, name);
  const lessonFile = (name: string) => readJson(fixturesOf('0.10.0'), name);

  test('a class killed in a translated lesson finishes in that translation, with marks under the English', async () => {
    const { instructor, students, gradebook, questions } = await resumeLater(
      fixture('translated-lesson'),
      serve,
    );
    const { words, translations } = lessonFile('translated-lessons/05-both-said-yes.de.json');
    await students[4].vote(3);
    await instructor.commandAll(FAST);
    expect(await instructor.advanceTo('result')).toMatchObject({
      headline: translations.de[words.headline],
      explanation: translations.de[words.explains],
      rightChoice: 3,
      votes: [{ counts: [1, 1, 0, 3] }],
    });
    await instructor.advanceTo('summary');
    await instructor.waitFor('slide', ({ notes }) => notes.next.does === 'end');

    const first = lessonFile('translated-lessons/01-who-may-write.zh-Hans.json');
    const asked = (await questions()).map(({ text }) => text);
    expect(asked).toContain(first.translations['zh-Hans'][first.words.question]);
    const marks = await gradebook();
    expect(marks.questions.map(({ text }) => text)).toEqual([first.words.question, words.question]);
    expect(marksIn(marks)).toEqual(['RR', 'WW', 'RW', 'WR', 'RR', 'R-', '--']);
  });

  test('a class killed in a lesson file’s own translation keeps it, and the lines that it lacks', async () => {
    const { saved, instructor, gradebook } = await resumeLater(fixture('own-translation'), serve);
    const { words, translations } = saved.file;
    expect((await instructor.waitFor('question')).question).toMatchObject({
      text: translations.fr[words.question],
      choices: ['Rien', 'Green'],
    });
    expect(await instructor.advanceTo('result')).toMatchObject({
      rightChoice: 0,
      votes: [{ counts: [2, 1] }],
    });
    expect(instructor.latest['slide'].slide.lesson).toMatchObject({
      language: 'fr',
      names: { green: 'vert' },
    });
    expect((await gradebook()).questions).toMatchObject([{ text: words.question }]);
  });

  test('a class killed at a goal keeps the answers to the prediction that it replaces', async () => {
    const { instructor, students, gradebook } = await resumeLater(fixture('replaced-prediction'), serve);
    const { number } = instructor.latest['question'].question;
    await expect(students[2].send('answer', { question: number, choice: 2 })).rejects.toThrow(
      'vote is closed',
    );
    await instructor.commandAll(FAST);
    await instructor.advanceTo('result');
    const finalMarks = marksIn(await gradebook()).map((marks) => marks.at(-1));
    expect(finalMarks.slice(0, 3)).toEqual(['R', 'W', 'W']);
  });

  test('a class killed in a later round’s lobby still waits there, with its wall’s settings', async () => {
    const { instructor } = await resumeLater(fixture('lobby'), serve);
    await waitForPhase(instructor, 'shop', 'lobby');
    expect(instructor.latest['classroom'].skipsMotion).toBe(true);
    expect(await instructor.waitFor('language')).toEqual({ language: 'es' });
    await moveRound(instructor, 'design');
    await waitForPhase(instructor, 'shop', 'design');
  });

  test('a class killed after a reveal keeps its rules and senders, and can word the guide’s question', async () => {
    const { saved, students, questions } = await resumeLater(fixture('guide-question'), serve);
    const writers = ['A', 'B'].map((group) => studentIn(students, group));
    const own = await Promise.all(writers.map((one) => waitForOwn(one, 'plain', ({ reasons }) => reasons)));
    expect(own).toMatchObject(saved.own);
    expect(JSON.stringify(saved.own)).toContain('"rule":');
    expect(saved.requests).toHaveLength(1);
    expect((await writers[0].send('journey', {})).requests).toMatchObject(saved.requests);

    // A message whose key is unknown would stay English.
    await loadLanguage('de');
    const [{ text, choices, why, phrases }] = await questions();
    const german = inScope({ language: 'de' }, () => wordQuestion({ text, choices, why, phrases }));
    const english = [text, ...choices, why];
    expect([german.text, ...german.choices, german.why].filter((line) => english.includes(line))).toEqual([]);
  });

  testAfterRounds('0.10.0', store, serve);
}
