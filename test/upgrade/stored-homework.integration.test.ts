import { expect, test } from 'vitest';
import { SoloTab } from '../solo/solo-tab.ts';
import { fixturesOf, readJson } from './fixtures.ts';

/** What a release's browser stored of a lesson, as solo.html hands it to its worker. */
function storedChunks({ indexedDB: [{ stores }] }, id: string) {
  const { records } = stores.find(({ name }) => name === 'chunks');
  return records.filter(({ key }) => key[0] === `homework:${id}`).map(({ value }) => value);
}

// test/browser/upgrade.test.ts opens the same browsers as pages.
test.each([
  ['0.3.2', '05-both-said-yes', 'lesson-homework.json', [false, true]],
  ['0.4.0', '13-press-pay-again', 'fork-homework.json', [false, false]],
  ['0.4.0', '34-quorums-by-hand', 'course-homework.json', [false, true]],
])('homework that %s stored on %s is finished with its marks', async (version, id, fixture, marks) => {
  const saved = readJson(fixturesOf(version), 'browser', fixture);
  const { words } = readJson(fixturesOf(version), 'lessons', `${id}.json`);
  const tab = await SoloTab.open({ lesson: id }, storedChunks(saved.storage, id), {
    date: Date.UTC(2027, 0, 4),
  });
  expect(tab.slide.index).toBe(Number(saved.slide));
  await tab.play(0);
  const questions = await tab.questions();
  const markOf = (question: string) => questions.find(({ text }) => text === question).isRight;
  expect([words.question, words.apply.question].map(markOf)).toEqual(marks);
  expect(tab.errors).toEqual([]);
});
