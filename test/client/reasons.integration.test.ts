import { expect, test } from 'vitest';
import { loadRunner } from '#client/src/pages/student/parts.ts';
import { LocalNode } from '#client/src/pages/student/state/seat.svelte.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import type { OperationRequest } from '#shared/sim/operation.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { sweepRow } from '../support/sweep.ts';
import { choice, Cluster, FakeConnection } from './student-support.ts';

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
const write = { kind: 'write', key: 'colour', value: 'blue' } as const;

/** A student at a node, in a run that goes on in steps as a class does. */
class Sitting {
  readonly cluster: Cluster;
  readonly seat: LocalNode;
  readonly #connection = new FakeConnection();
  #now = 0;

  constructor(system: string, node: string) {
    this.seat = new LocalNode(this.#connection);
    this.cluster = new Cluster(system, node, nodes);
    this.#connection.say('seat', this.cluster.seat());
  }

  static async at(node: string, system = 'etcd'): Promise<Sitting> {
    await loadRunner(ENGINE_NUMBER, choice(system));
    return new Sitting(system, node);
  }

  go(ms: number): void {
    const until = this.#now + ms;
    for (; this.#now < until; this.#now += 200)
      this.#connection.say('frame', this.cluster.frame(this.#now + 200));
  }

  request(operation: OperationRequest): void {
    this.cluster.command({ kind: 'operate', node: this.cluster.node, operation });
  }

  cut(): void {
    const sides = { from: { nodes: ['n1', 'n2'] }, to: { nodes: ['n3', 'n4', 'n5'] } };
    this.cluster.command({ kind: 'cut', ...sides, oneWay: false });
  }

  heal(): void {
    this.cluster.command({ kind: 'heal', between: null });
  }

  get latest() {
    const latest = this.seat.nodeView?.operations[0];
    if (latest === undefined) throw new Error('nothing was asked');
    return latest;
  }

  get silent(): string[] {
    return (this.seat.nodeView?.peers ?? []).filter(({ silent }) => silent).map(({ id }) => id);
  }
}

test('a write without a majority says how many answer and how many are needed, and later what became of it', async () => {
  const sitting = await Sitting.at('n1');
  sitting.go(3000);
  sitting.cut();
  sitting.go(6000);
  sitting.request(write);
  sitting.go(2000);
  expect(sitting.latest.reason).toBe('2 of 5 nodes answer, but 3 are needed.');
  sitting.go(20_000);
  expect(sitting.latest).toMatchObject({
    class: 'info',
    reason: '2 of 5 nodes answer, but 3 are needed.',
    since: '',
  });
  sitting.cluster.command({ kind: 'operate', node: 'n4', operation: { ...write, value: 'green' } });
  sitting.heal();
  // Connections are tried again up to as long after a cut as it has lasted.
  sitting.go(30_000);
  expect(sitting.latest).toMatchObject({
    reason: '2 of 5 nodes answer, but 3 are needed.',
    since: 'Your node now holds colour = green.',
  });
  sitting.seat.stop();
});

test('a read of the own copy says that it may be old while others are silent, and only then', async () => {
  const sitting = await Sitting.at('n1');
  const read = { kind: 'read', key: 'colour', options: { consistency: 'serializable' } } as const;
  sitting.go(3000);
  sitting.request(read);
  sitting.go(1000);
  expect(sitting.latest).toMatchObject({ class: 'ok', reason: '' });
  sitting.cut();
  sitting.go(6000);
  sitting.request(read);
  sitting.go(1000);
  expect(sitting.latest).toMatchObject({
    class: 'ok',
    reason: 'This may be stale. No answer from n3, n4, n5.',
  });
  sitting.seat.stop();
});

test.each(['etcd', 'zookeeper'])('who waits for a lock of %s is told who has it', async (system) => {
  const sitting = await Sitting.at('n3', system);
  sitting.go(3000);
  for (const node of ['n5', 'n1', 'n3']) {
    const operation = { kind: 'lock', key: 'printer', value: node } as const;
    sitting.cluster.command({ kind: 'operate', node, operation });
    sitting.go(1000);
  }
  expect(sitting.latest).toMatchObject({ returned: null, reason: 'n5 has the printer.' });
  sitting.seat.stop();
});

test.each(SYSTEMS.map(({ id }, row) => [id, row] as const))(
  'in a healthy cluster of %s nobody is called silent',
  async (system, row) => {
    for (const node of sweepRow(['n1', 'n3'], row)) {
      const sitting = await Sitting.at(node, system);
      sitting.go(20_000);
      for (let round = 0; round < 20; round++) {
        sitting.cluster.command({ kind: 'operate', node: nodes[round % 5] ?? 'n1', operation: write });
        sitting.go(2000);
        expect(sitting.silent, `${node} after ${20 + 2 * round} s`).toEqual([]);
      }
      sitting.seat.stop();
    }
  },
);
