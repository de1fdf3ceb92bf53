import { expect, test } from 'vitest';
import { compareRuns } from '#client/src/features/analysis/comparison.ts';
import { NO_CHANGE } from '#shared/recording/what-if.ts';
import { CUT, GuidedRun, HEAL, request } from '../support/guided-run.ts';

function cartRun(system: string) {
  const run = new GuidedRun(system, 'cart').wait(4000).give(CUT).wait(4000);
  run.give(request('n1', 'add', 'cart', 'bread'), request('n4', 'add', 'cart', 'cheese'));
  return run.wait(15_000).give(HEAL).wait(20_000).script;
}

test.each([
  ['dynamo', 'etcd', 'On etcd (Raft), “bread” would not have been saved.'],
  ['etcd', 'dynamo', 'On Dynamo (2007), “Add bread” on n1 would have been confirmed.'],
  ['vector-clock', 'last-write-wins', /cart would have ended as “cheese”, without “bread”\.$/],
  ['etcd', 'etcd', 'With this change, the same writes would have been confirmed and the same values read.'],
])('a run on %s, repeated on %s', (recorded, system, sentence) => {
  expect(compareRuns(cartRun(recorded), { ...NO_CHANGE, system }).sentence).toMatch(sentence);
});

test('the two pictures show the request that the sentence is about', () => {
  const { pictures } = compareRuns(cartRun('dynamo'), { ...NO_CHANGE, system: 'etcd' });
  const outcomes = pictures.map(
    ({ scene }) => scene.groups.flatMap(({ nodes }) => nodes).find(({ ids }) => ids.includes('n1'))?.requests,
  );
  expect(outcomes).toMatchObject([
    [{ label: 'Add bread', outcome: 'OK' }],
    [{ label: 'Add bread', outcome: 'failed: timeout' }],
  ]);
});

test('a write that timed out and may have been overwritten is not called unsaved', () => {
  const run = new GuidedRun('last-write-wins', 'key-value').wait(4000).give(CUT).wait(4000);
  run.give(request('n1', 'write', 'colour', 'blue'), request('n4', 'write', 'colour', 'green')).wait(15_000);
  expect(compareRuns(run.script, { ...NO_CHANGE, system: 'etcd' }).sentence).toBe(
    'On etcd (Raft), “Write blue” on n1 would not have been confirmed.',
  );
});

test('without the partition, a stale read would have been fresh', () => {
  const run = new GuidedRun('last-write-wins', 'key-value').give(CUT);
  run.give(request('n4', 'write', 'colour', 'green')).wait(1000);
  run.give({ kind: 'operate', node: 'n1', operation: { kind: 'read', key: 'colour' } }).wait(1000);
  expect(compareRuns(run.script, { ...NO_CHANGE, without: [1] }).sentence).toBe(
    'With this change, n1 would have read “green” instead of nothing.',
  );
});
