import { expect, test } from 'vitest';
import { nextRetransmitDelay } from '../../../shared/systems/mongodb/driver-tcp.ts';
import { MongoCluster } from './mongodb-cluster.ts';

/** When a request is sent again that never gets an answer, in seconds after the first time. */
function attempts(count: number, isOpening: boolean): number[] {
  let silence = 0;
  return Array.from({ length: count }, () => {
    silence += nextRetransmitDelay(silence, isOpening);
    return Math.round(silence / 100) / 10;
  });
}

test('what a connection has lost is sent again after pauses that double, and its opening evenly at first', () => {
  expect(attempts(7, false)).toEqual([0.6, 1.4, 3, 6.3, 12.7, 25.7, 51.5]);
  expect(attempts(9, true)).toEqual([1, 2, 3, 4, 5, 7, 11, 19, 35]);
});

test('a second request at the same time opens a connection, and so comes through at another moment after a cut', () => {
  const cluster = new MongoCluster(3, 1);
  const primary = cluster.elect();
  const [far = ''] = cluster.others(primary);
  cluster.wait(1000);
  cluster.isolate(far);
  const [first, second] = [cluster.read(far, 'x'), cluster.read(far, 'x')];
  cluster.wait(11_500);
  cluster.heal();
  cluster.wait(8000);
  const took = [first, second].map(
    ({ invoked, returned }) => Math.round((Number(returned) - invoked) / 100) / 10,
  );
  expect(took).toEqual([12.7, 19]);
});

test('of several writes under way to a primary that dies one is tried again', () => {
  const cluster = new MongoCluster(3, 2);
  const old = cluster.elect();
  const [near = '', far = ''] = cluster.others(old);
  cluster.wait(1000);
  cluster.isolate(far);
  const writes = ['a', 'b', 'c'].map((key) => cluster.write(near, key, 1, { w: 3 }));
  cluster.wait(500);
  cluster.heal();
  cluster.world.apply({ kind: 'crash', node: old, disk: 'kept' });
  cluster.wait(16_000);
  const closed = { class: 'info', error: `connection 1 to ${old}:27017 closed` };
  expect(writes).toMatchObject([closed, closed, { returned: null }]);
});
