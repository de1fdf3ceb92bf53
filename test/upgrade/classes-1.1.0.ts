import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { FAST, healAndReveal, waitForPainting, waitForRound } from './canvas-client.ts';
import { testAfterRounds } from './classes-0.9.0.ts';
import { Client, studentIn } from './client.ts';
import { fixturesOf } from './fixtures.ts';
import { marksIn, resumeLater, type Serve } from './resume-class.ts';
import { healAndRevealBoard, waitForOwn } from './round-client.ts';
import { endWhatIf, waitForFinalResult } from './what-if-client.ts';

/** Tests that the classes which version 1.1.0 left in a store open whole and can be finished. */
export function testClassesOf110(store: 'folder' | 'redis', serve: Serve): void {
  const fixture = (name: string) => path.join(fixturesOf('1.1.0'), store, name);

  test('a class killed in a what-if compares it with the earlier round, and returns without new marks', async () => {
    const { saved, instructor, gradebook } = await resumeLater(fixture('what-if'), serve);
    await instructor.commandAll(FAST);
    await healAndReveal(instructor);
    const { whatIf } = await waitForRound(instructor, (round) => round.whatIf.result);
    expect(whatIf).toMatchObject({
      id: 'equal-sides',
      result: {
        isAsExpected: true,
        before: { groups: [{ nodes: 5, kept: 0 }, { nodes: 7 }] },
        now: { groups: [{ nodes: 6 }, { nodes: 6 }] },
      },
    });
    expect((await endWhatIf(instructor)).verdict).toEqual(whatIf.result.before.verdict);
    expect(marksIn(await gradebook())).toEqual(marksIn(saved.gradebook));
  });

  test('a class killed after a what-if is at the earlier result, and can look back at its cut', async () => {
    const { url, saved, instructor, students } = await resumeLater(fixture('after-what-if'), serve);
    expect(await waitForFinalResult(instructor)).toMatchObject(saved.result);
    expect((await waitForPainting(students[0])).earlierPicture).toBe(saved.earlierPicture);

    const wall = new Client(url, saved.code, { role: 'screen' });
    onTestFinished(() => wall.close());
    await instructor.cue({ kind: 'look-back', act: saved.instructor.classroom.act, step: 'cut' });
    const { past } = await wall.waitFor('look-back', (sent) => sent.past !== null);
    expect(past).toMatchObject({ step: 'cut', view: { canvas: { phase: 'paint' } } });
  });

  test('a class killed after a failover loses the old primary’s write, although its value remains', async () => {
    const { instructor, students } = await resumeLater(fixture('failover'), serve);
    await instructor.commandAll(FAST);
    await healAndRevealBoard(instructor, 'plain');
    const writers = ['A', 'B'].map((group) => studentIn(students, group));
    const own = await Promise.all(writers.map((one) => waitForOwn(one, 'plain', ({ reasons }) => reasons)));
    expect(own).toMatchObject([{ truths: [{ truth: 'lost' }] }, { truths: [{ truth: 'kept' }] }]);
  });

  testAfterRounds('1.1.0', store, serve);
}
