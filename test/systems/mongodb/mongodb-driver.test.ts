import { expect, test } from 'vitest';
import { nextRetransmitDelay } from '#shared/systems/mongodb/driver-tcp.ts';
import { MongoCluster } from './mongodb-cluster.ts';

/** The retransmission times of an unanswered request, in seconds after it was first sent. */
function attempts(count: number, isOpening: boolean): number[] {
  let silence = 0;
  return Array.from({ length: count }, () => {
    silence += nextRetransmitDelay(silence, isOpening);
    return Math.round(silence / 100) / 10;
  });
}

test('retransmission delays double, and a connection attempt is first retried once a second', () => {
  expect(attempts(7, false)).toEqual([0.6, 1.4, 3, 6.3, 12.7, 25.7, 51.5]);
  expect(attempts(9, true)).toEqual([1, 2, 3, 4, 5, 7, 11, 19, 35]);
});

test('a concurrent second request opens a new connection, so it completes at a different time after a partition', () => {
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

test('of several writes in flight to a primary that dies, only one is retried', () => {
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
