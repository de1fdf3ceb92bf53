import path from 'node:path';
import { expect, test } from 'vitest';
import { expectSameChangedRuns } from './changed-runs.ts';
import { finishAfterRounds } from './classes-0.7.0.ts';
import { studentIn } from './client.ts';
import { fixturesOf, readJson } from './fixtures.ts';
import { marksIn, resumeLater, type Serve } from './resume-class.ts';
import { waitForOwn, waitForPhase } from './round-client.ts';
import { readJourneys } from './story-client.ts';

/** Tests that the classes which version 0.9.0 left in a store open whole and can be finished. */
export function testClassesOf090(store: 'folder' | 'redis', serve: Serve): void {
  const fixture = (name: string) => path.join(fixturesOf('0.9.0'), store, name);

  test('a student who came back has one vote, a namesake has her own, and a fixed name stays', async () => {
    const { instructor, students } = await resumeLater(fixture('returning'), serve);
    const [ada, , renamed] = students;
    expect((await instructor.waitFor('question')).question.counts).toEqual([[2, 2]]);
    await ada.vote(1);
    await instructor.waitFor('question', ({ question }) => question.counts[0][1] === 3);
    expect(instructor.latest['question'].question.counts).toEqual([[1, 3]]);
    await expect(renamed.send('rename', { name: 'Zoë' })).rejects.toThrow(/^rename/);
  });

  test('a class killed after the reveal of a slow link still blames the stale read on it', async () => {
    const { saved, instructor, students } = await resumeLater(fixture('slow-link'), serve);
    const own = await waitForOwn(studentIn(students, 'B'), 'plain', ({ reasons }) => reasons);
    expect(own).toMatchObject(saved.own);
    const { round } = await waitForPhase(instructor, 'plain', 'reveal');
    expect(round.content.verdicts[0].finding.harmed).toMatchObject({ cuts: 0, slowLinks: 1 });
  });

  test('a class killed after a partial partition keeps its prediction, and why a system was spared', async () => {
    const { saved, instructor, gradebook } = await resumeLater(fixture('partial-partition'), serve);
    expect(marksIn(await gradebook()).sort()).toEqual(['-', '-', '-', '-', 'R', 'R', 'W']);
    const { round } = await instructor.waitFor('round', ({ round }) => round.content.verdicts !== null);
    expect(round.content.verdicts).toMatchObject(saved.verdicts);
    expect(round.content.verdicts.some(({ escape }) => escape !== undefined)).toBe(true);
  });

  test('a class killed after the reveal of its reads keeps the one that waited for the heal', async () => {
    const { saved, instructor, students } = await resumeLater(fixture('late-read'), serve);
    const { result } = await waitForOwn(studentIn(students, 'A'), 'reads', (own) => own.result);
    expect(result).toMatchObject(saved.result);
    const { round } = await waitForPhase(instructor, 'reads', 'reveal');
    expect(round.content.summary.cut.majority).toMatchObject({ errors: 1, waited: 1 });
  });

  testAfterRounds('0.9.0', store, serve);
}

/** Tests the class that has played every ready board, as releases have stored it since 0.9.0. */
export function testAfterRounds(version: string, store: 'folder' | 'redis', serve: Serve): void {
  const fixture = path.join(fixturesOf(version), store, 'after-rounds');

  test('a class stopped after its rounds keeps the slow motions of its stories', async () => {
    const url = await finishAfterRounds(fixture, serve);
    const saved = readJson(fixture, 'class.json');
    expect(Object.keys(saved.journeys)).toHaveLength(3);
    expect(await readJourneys(url, saved)).toMatchObject(saved.journeys);
  });

  // The links name the class that was stored in a folder.
  if (store === 'folder') {
    test('links to changed runs show the same figures', async () => {
      const { url, saved } = await resumeLater(fixture, serve);
      await expectSameChangedRuns(url, saved, readJson(fixturesOf(version), 'changed-runs.json'));
    });
  }
}
