import path from 'node:path';
import { expect, test } from 'vitest';
import { waitForPainting } from './canvas-client.ts';
import { finishAfterRounds } from './classes-0.7.0.ts';
import { get, studentIn } from './client.ts';
import { fixturesOf, readJson } from './fixtures.ts';
import { revealTask } from './regions-client.ts';
import { resumeLater, type Serve } from './resume-class.ts';
import { requestIn, waitForOwn } from './round-client.ts';

/** Tests that the classes which version 0.8.0 left in a store open whole and can be finished. */
export function testClassesOf080(store: 'folder' | 'redis', serve: Serve): void {
  const fixture = (name: string) => path.join(fixturesOf('0.8.0'), store, name);

  test('a class killed with two leaders keeps its plans, and learns whose stroke was lost', async () => {
    const { instructor, students } = await resumeLater(fixture('regions'), serve);
    const { regions } = await revealTask(instructor);
    expect(regions.counts).toEqual([0, 0, 0, 1, 1, 0, 0, 0]);
    expect(regions.outcomes[4].regions.flatMap(({ leaders }) => leaders)).toHaveLength(2);
    const planner = await waitForPainting(students[0], (own) => own.regions.outcomes !== null);
    expect(planner.regions.plan).toBe(4);
    for (const [region, fate] of Object.entries({ A: 'lost', B: 'kept', C: 'kept' })) {
      const { results } = await waitForPainting(
        studentIn(students, region),
        (own) => own.results?.length > 0,
      );
      expect(results).toMatchObject([{ fate }]);
    }
  });

  test('a class killed after the reveal of a partial partition keeps its finding', async () => {
    const { saved, students } = await resumeLater(fixture('partial-partition'), serve);
    const own = await waitForOwn(studentIn(students, 'A'), 'plain', ({ runs }) => runs);
    expect(own).toMatchObject(saved.own);
    expect(own.runs[0].verdict.finding).toMatchObject({
      partition: 'partial',
      brokenLinks: [{ from: 'A', to: 'B' }],
    });
  });

  test('a student finishes the design that she began before the server was killed', async () => {
    const { students } = await resumeLater(fixture('shop-draft'), serve);
    await requestIn(students[0], 'design', () => ({ kind: 'draft', draft: { review: 'cp', stock: 'ap' } }));
    const { design } = await waitForOwn(students[0], 'shop', (own) => own.design);
    expect(design).toEqual({ price: 'ap', review: 'cp', stock: 'ap', card: 'cp' });
  });

  test('a class stopped after its rounds keeps its stories, and a revoked link stays revoked', async () => {
    const url = await finishAfterRounds(fixture('after-rounds'), serve);
    const { id, revokedKey } = readJson(fixture('after-rounds'), 'class.json');
    await expect(get(`${url}/api/classes/${id}/linked-story`, revokedKey)).rejects.toThrow(/: 403$/);
  });
}
