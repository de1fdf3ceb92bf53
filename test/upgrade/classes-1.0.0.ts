import path from 'node:path';
import { expect, test } from 'vitest';
import { FAST } from './canvas-client.ts';
import { testAfterRounds } from './classes-0.9.0.ts';
import { studentIn } from './client.ts';
import { fixturesOf, readJson } from './fixtures.ts';
import { marksIn, resumeLater, type Serve } from './resume-class.ts';
import { waitForOwn, waitForPhase } from './round-client.ts';

/** Tests that the classes which version 1.0.0 left in a store open whole and can be finished. */
export function testClassesOf100(store: 'folder' | 'redis', serve: Serve): void {
  const fixture = (name: string) => path.join(fixturesOf('1.0.0'), store, name);

  test('a class killed in a lesson file keeps its explanations, its reason and its private notes', async () => {
    const { saved, instructor, students } = await resumeLater(fixture('explained-lesson'), serve);
    const { result } = readJson(fixturesOf('1.0.0'), 'explained-lesson.json').words.slides;
    expect(instructor.latest['slide'].notes.explanation).toEqual(saved.explanation);
    expect(await instructor.advanceTo('result')).toMatchObject({
      reason: result.reason,
      votes: [{ counts: [2, 1] }],
    });
    expect(instructor.latest['slide'].notes.say).toBe(result.say);

    const { activity } = await students[0].waitFor('activity', (sent) => sent.activity.step.result !== null);
    const { question, answer } = result.faq.find(({ forStudents }) => forStudents);
    expect(activity.step.explanation).toMatchObject({
      paragraphs: result.explanation.split('\n\n'),
      questions: [{ question, answer }],
    });
  });

  test('a class killed in a lesson’s lobby keeps the language that was chosen there', async () => {
    const { instructor } = await resumeLater(fixture('chosen-language'), serve);
    expect(await instructor.waitFor('lesson-languages')).toMatchObject({ chosen: 'de' });
    await instructor.nextSlide();
    expect(instructor.latest['slide'].slide.lesson.language).toBe('de');
  });

  test('a class killed after the reveal of its reads keeps those that only lagged', async () => {
    const { saved, instructor, students } = await resumeLater(fixture('lagging-read'), serve);
    const { result } = await waitForOwn(studentIn(students, 'A'), 'reads', (own) => own.result);
    expect(result).toMatchObject(saved.result);
    const { round } = await waitForPhase(instructor, 'reads', 'reveal');
    expect(round.content.plot.groups).toMatchObject([{ group: 'A', lagging: saved.result.lagging.length }]);
  });

  test('a class killed after a reveal keeps the setting that a rule names', async () => {
    const { saved, students } = await resumeLater(fixture('rule-option'), serve);
    const writers = ['A', 'B'].map((group) => studentIn(students, group));
    const own = await Promise.all(writers.map((one) => waitForOwn(one, 'plain', ({ reasons }) => reasons)));
    expect(own).toMatchObject(saved.own);
    expect(JSON.stringify(own)).toContain('"option":"minReplicasToWrite"');
  });

  test('a class killed at a goal keeps its solution, and the answers to the prediction that it replaces', async () => {
    const { instructor, students, gradebook } = await resumeLater(fixture('replaced-prediction'), serve);
    const { number } = instructor.latest['question'].question;
    await expect(students[2].send('answer', { question: number, choice: 2 })).rejects.toThrow(
      'vote is closed',
    );
    await instructor.commandAll(FAST);
    expect(await instructor.advanceTo('result')).toMatchObject({ solution: expect.any(String) });
    const finalMarks = marksIn(await gradebook()).map((marks) => marks.at(-1));
    expect(finalMarks.slice(0, 3)).toEqual(['R', 'W', 'W']);
  });

  testAfterRounds('1.0.0', store, serve);
}
