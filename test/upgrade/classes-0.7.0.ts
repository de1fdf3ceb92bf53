import path from 'node:path';
import { expect, test } from 'vitest';
import { FAST } from './canvas-client.ts';
import { get, studentIn } from './client.ts';
import { fixturesOf } from './fixtures.ts';
import { resumeLater, type Serve } from './resume-class.ts';
import { healAndRevealBoard, runErrand, waitForOwn } from './round-client.ts';
import { readStories } from './story-client.ts';

const FIXTURES = fixturesOf('0.7.0');

async function expectGrade(instructor, counts: number[]): Promise<void> {
  await instructor.commandAll(FAST);
  expect(await instructor.advanceTo('result')).toMatchObject({ rightChoice: 1, votes: [{ counts }] });
}

/** Resumes the class that has played every ready board, checks its stories, and finishes its lesson. Returns the URL. */
export async function finishAfterRounds(fixture: string, serve: Serve, hoursLater?: number): Promise<string> {
  const { url, saved, instructor, students } = await resumeLater(fixture, serve, hoursLater);
  const tokens = students.map(({ token }) => token);
  expect(await readStories(url, saved, tokens)).toMatchObject({
    story: saved.story,
    ownStories: saved.ownStories,
  });
  expect(saved.story.chapters).toHaveLength(4);
  const linked = await (await get(`${url}/api/classes/${saved.id}/linked-story`, saved.storyKey)).json();
  expect(linked.own.name).toBe('Ada');
  await students[4].vote(1);
  await expectGrade(instructor, [1, 3, 1, 0]);
  return url;
}

/** Tests that the classes which version 0.7.0 left in a store open whole and can be finished. */
export function testClassesOf070(store: 'folder' | 'redis', serve: Serve): void {
  const fixture = (name: string) => path.join(FIXTURES, store, name);

  test('a class killed while it reads during a partition keeps the prediction, and judges the reads', async () => {
    const { instructor, students } = await resumeLater(fixture('reads'), serve);
    await healAndRevealBoard(instructor, 'reads');
    const { result } = await waitForOwn(studentIn(students, 'A'), 'reads', (own) => own.result);
    expect(result.prediction).toBe('stale-error');
    expect(result.reads.map((read) => read.slice(1, 3))).toEqual([
      ['own', 'stale'],
      ['majority', 'error'],
    ]);
  });

  test('a class killed while it shops keeps its design and errands, and gets its receipts', async () => {
    const { instructor, students } = await resumeLater(fixture('shop'), serve);
    const shopper = studentIn(students, 'A');
    await runErrand(shopper, { feature: 'review', stars: 5 });
    await healAndRevealBoard(instructor, 'shop');
    const { design, receipt } = await waitForOwn(shopper, 'shop', (own) => own.receipt);
    expect(design).toEqual({ price: 'ap', review: 'ap', stock: 'cp', card: 'cp' });
    expect(receipt.map(({ order }) => order.feature)).toEqual(['price', 'review', 'card']);
  });

  test('a class killed after the reveal of free play still says what became of a write', async () => {
    const { saved, students } = await resumeLater(fixture('free-play'), serve);
    const { truths } = await waitForOwn(studentIn(students, 'A'), 'plain', (own) => own.truths.length > 0);
    expect(truths).toMatchObject(saved.truths);
    expect(truths).toMatchObject([{ truth: 'replaced', cause: { request: { value: 'B' } } }]);
  });

  test('a class stopped after its rounds keeps its stories and their link, and finishes its lesson', () =>
    finishAfterRounds(fixture('after-rounds'), serve));

  test('a lecture killed while clusters shared a run finishes its lesson in all of them', async () => {
    const { saved, instructor } = await resumeLater(fixture('lecture'), serve);
    expect(saved.instructor.classroom.clusters).toHaveLength(12);
    await expectGrade(instructor, [1, 2, 1, 0]);
  });
}
