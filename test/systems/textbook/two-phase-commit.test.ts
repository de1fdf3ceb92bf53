import { describe, expect, test } from 'vitest';
import { randomAt } from '#shared/base/random.ts';
import { CRASH_POINTS, type CrashPoint } from '#shared/systems/textbook/two-phase-commit/types.ts';
import type { NodeId, OperationRecord, OperationRequest } from '#shared/sim/operation.ts';
import { World } from '#shared/sim/world.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { twoPhaseCommitSystem } from '#shared/systems/textbook/two-phase-commit/two-phase-commit.ts';
import { bank } from '#shared/workloads/bank.ts';
import { drawRequest } from '#shared/workloads/load.ts';
import { OPENING_BALANCE } from '#shared/workloads/programs.ts';
import { totalOf } from './two-phase-fuzz.ts';

const LOST = 'Lost connection to MySQL server during query';
const VOTE_TIMEOUT = 'XA_RBTIMEOUT: Transaction branch was rolled back: took too long';
const LOCK_TIMEOUT = 'Lock wait timeout exceeded; try restarting transaction';

/** Five nodes: alice is on n1, dave on n2, bob on n3 and carol on n5. n4 has no account. */
class Bank {
  readonly world: World;

  constructor(knobs: object = {}) {
    this.world = new World({
      protocol: twoPhaseCommitSystem.protocol,
      driver: twoPhaseCommitSystem.driver,
      knobs: resolveKnobs(twoPhaseCommitSystem, knobs, 5),
      nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
      groups: {},
      network: { delay: 10, jitter: 0 },
      seed: 3,
    });
    this.pass(100);
  }

  start(node: NodeId, operation: OperationRequest): OperationRecord {
    this.world.apply({ kind: 'operate', node, operation });
    return this.world.operations.at(-1) as OperationRecord;
  }

  request(node: NodeId, operation: OperationRequest): OperationRecord {
    const record = this.start(node, operation);
    while (record.returned === null) this.pass(10);
    return record;
  }

  transfer(node: NodeId, key: string, to: string, value: number, crash?: CrashPoint): OperationRecord {
    const options = crash === undefined ? {} : { options: { crash } };
    return this.request(node, { kind: 'transfer', key, to, value, ...options });
  }

  read(node: NodeId, key: string): OperationRecord {
    return this.request(node, { kind: 'read', key });
  }

  balances(): unknown[] {
    return bankKeys.map((key) => this.read('n4', key).result?.value ?? OPENING_BALANCE);
  }

  pass(time: number): void {
    this.world.advance(this.world.now + time);
  }

  crash(node: NodeId): void {
    this.world.apply({ kind: 'crash', node, disk: 'kept' });
  }

  restart(node: NodeId): void {
    this.world.apply({ kind: 'restart', node });
    this.pass(3000);
  }

  cut(from: NodeId[], to: NodeId[], oneWay = false): void {
    this.world.apply({ kind: 'cut', from: { nodes: from }, to: { nodes: to }, oneWay });
  }

  heal(): void {
    this.world.apply({ kind: 'heal', between: null });
    this.pass(5000);
  }

  members(nodes: NodeId[]) {
    return nodes.map((node) => ({ node, view: this.world.view(node) }));
  }
}

const bankKeys = ['alice', 'bob', 'carol', 'dave'];

function summarise({ class: kind, error, result, invoked, returned }: OperationRecord): unknown[] {
  return [kind, error ?? result?.value, (returned ?? 0) - invoked];
}

describe('coordinator crashes', () => {
  const committed: readonly CrashPoint[] = ['after-deciding', 'after-telling-one'];

  test.each(CRASH_POINTS)('[2P1] %s: both accounts change, or none', (crash) => {
    const cluster = new Bank();
    expect(summarise(cluster.transfer('n4', 'alice', 'bob', 30, crash)).slice(0, 2)).toEqual(['info', LOST]);
    cluster.pass(5000);
    cluster.restart('n4');
    expect(cluster.balances()).toEqual(
      committed.includes(crash) ? [70, 130, 100, 100] : [100, 100, 100, 100],
    );
  });

  test.each([
    ['after-one-vote', ['fail', LOCK_TIMEOUT]],
    ['before-deciding', ['fail', LOCK_TIMEOUT]],
    ['after-deciding', ['fail', LOCK_TIMEOUT]],
    ['after-telling-one', ['ok', 70]],
  ] as const)(
    '[2P2] [2P3] %s: an in-doubt participant blocks until the coordinator returns, unless a peer knows the outcome',
    (crash, expected) => {
      const cluster = new Bank();
      cluster.transfer('n4', 'alice', 'bob', 30, crash);
      cluster.pass(3000);
      expect(summarise(cluster.read('n5', 'alice')).slice(0, 2)).toEqual(expected);
      cluster.pass(60_000);
      expect(summarise(cluster.read('n5', 'bob')).slice(0, 2)).toEqual(
        crash === 'after-telling-one' ? ['ok', 130] : expected,
      );
      cluster.restart('n4');
      expect(cluster.read('n5', 'bob').class).toBe('ok');
    },
  );

  test('uninvolved accounts stay available', () => {
    const cluster = new Bank();
    cluster.transfer('n4', 'alice', 'bob', 30, 'before-deciding');
    expect(summarise(cluster.transfer('n2', 'carol', 'dave', 10)).slice(0, 2)).toEqual(['ok', 10]);
    expect(summarise(cluster.transfer('n2', 'dave', 'bob', 10))).toEqual(['fail', VOTE_TIMEOUT, 3000]);
  });

  test('a heuristic decision releases the lock, and loses money if it contradicts the coordinator', () => {
    const cluster = new Bank({ heuristic: 'abort', heuristicAfter: 2000, cooperative: false });
    cluster.transfer('n4', 'alice', 'bob', 30, 'after-telling-one');
    cluster.pass(3000);
    expect(summarise(cluster.read('n5', 'bob'))).toEqual(['ok', null, 20]);
    cluster.restart('n4');
    expect(cluster.balances()).toEqual([70, 100, 100, 100]);
  });
});

describe('locks', () => {
  test('a request for a locked account waits, or fails at once', () => {
    for (const [whenLocked, expected] of [
      ['wait', ['fail', LOCK_TIMEOUT, 5000]],
      [
        'fail',
        ['fail', 'Statement aborted because lock(s) could not be acquired immediately and NOWAIT is set.', 0],
      ],
    ] as const) {
      const cluster = new Bank({ whenLocked });
      cluster.transfer('n4', 'alice', 'bob', 30, 'before-deciding');
      const [kind, error, after] = summarise(cluster.read('n1', 'alice'));
      expect([kind, error, after]).toEqual(expected);
    }
  });

  test('a waiting read resumes after the transfer, and sees its result', () => {
    const cluster = new Bank();
    cluster.start('n4', { kind: 'transfer', key: 'alice', to: 'bob', value: 30 });
    cluster.pass(15);
    expect(summarise(cluster.read('n1', 'alice'))).toEqual(['ok', 70, 15]);
  });
});

describe('partitions: each account is only on its own node', () => {
  test('S1: transfers within a side succeed, and those across it abort on a vote timeout', () => {
    const cluster = new Bank();
    cluster.cut(['n1', 'n2'], ['n3', 'n4', 'n5']);
    expect(summarise(cluster.transfer('n1', 'alice', 'dave', 10))).toEqual(['ok', 10, 20]);
    expect(summarise(cluster.transfer('n4', 'carol', 'bob', 10))).toEqual(['ok', 10, 20]);
    expect(summarise(cluster.transfer('n1', 'alice', 'bob', 10))).toEqual(['fail', VOTE_TIMEOUT, 3000]);
    expect(summarise(cluster.read('n1', 'bob'))).toEqual(['fail', LOST, 10_000]);
    expect(summarise(cluster.request('n1', { kind: 'write', key: 'bob', value: 1 }))).toEqual([
      'info',
      LOST,
      10_000,
    ]);
    cluster.heal();
    expect(cluster.balances()).toEqual([90, 110, 90, 110]);
  });

  test('S2: with a fixed coordinator, the side without it cannot transfer', () => {
    const cluster = new Bank({ coordinator: 'first' });
    cluster.cut(['n1', 'n2'], ['n3', 'n4', 'n5']);
    expect(summarise(cluster.transfer('n2', 'alice', 'dave', 10)).slice(0, 2)).toEqual(['ok', 10]);
    expect(summarise(cluster.transfer('n4', 'carol', 'bob', 10))).toEqual(['info', LOST, 10_000]);
    cluster.heal();
    expect(cluster.balances()).toEqual([90, 100, 100, 110]);
  });

  test.each([
    [
      'S5a votes do not reach the coordinator: it aborts',
      ['n3'],
      ['n4'],
      ['fail', VOTE_TIMEOUT, 3000],
      [100, 100],
    ],
    [
      'S5b questions do not reach a participant: the same',
      ['n4'],
      ['n3'],
      ['fail', VOTE_TIMEOUT, 3000],
      [100, 100],
    ],
  ] as const)('%s', (_, from, to, expected, balances) => {
    const cluster = new Bank();
    cluster.cut([...from], [...to], true);
    expect(summarise(cluster.transfer('n4', 'alice', 'bob', 30))).toEqual(expected);
    cluster.heal();
    expect(cluster.balances().slice(0, 2)).toEqual(balances);
  });

  test('a partition between vote and decision: the transfer succeeds, and one account stays locked until the heal', () => {
    const cluster = new Bank({ cooperative: false });
    const transfer = cluster.start('n4', { kind: 'transfer', key: 'alice', to: 'bob', value: 30 });
    cluster.pass(15);
    cluster.cut(['n4'], ['n3'], true);
    cluster.pass(1000);
    expect(summarise(transfer)).toEqual(['ok', 30, 20]);
    expect(summarise(cluster.read('n5', 'alice')).slice(0, 2)).toEqual(['ok', 70]);
    expect(summarise(cluster.read('n5', 'bob')).slice(0, 2)).toEqual(['fail', LOCK_TIMEOUT]);
    cluster.heal();
    expect(cluster.balances()).toEqual([70, 130, 100, 100]);
  });

  test('S7: an account is unavailable while its node is down', () => {
    const cluster = new Bank();
    cluster.transfer('n4', 'alice', 'bob', 30);
    cluster.pass(100);
    cluster.crash('n3');
    expect(summarise(cluster.read('n5', 'bob'))[1]).toBe(LOST);
    expect(summarise(cluster.transfer('n5', 'alice', 'bob', 30)).slice(0, 2)).toEqual([
      'fail',
      'XA_RBROLLBACK: Transaction branch was rolled back',
    ]);
    cluster.restart('n3');
    expect(cluster.balances()).toEqual([70, 130, 100, 100]);
  });

  test('S8 and S9: slow links add latency, and clocks have no effect', () => {
    const cluster = new Bank();
    cluster.world.apply({ kind: 'skew', node: 'n3', offset: 60_000 });
    cluster.world.apply({
      kind: 'link',
      from: { nodes: ['n4'] },
      to: { nodes: ['n3'] },
      oneWay: false,
      delay: 500,
    });
    expect(summarise(cluster.transfer('n4', 'alice', 'bob', 30))).toEqual(['ok', 30, 1000]);
    cluster.pass(2000);
    expect(cluster.balances()).toEqual([70, 130, 100, 100]);
  });

  test('availability is reported for each side and each account', () => {
    const cluster = new Bank();
    const system = twoPhaseCommitSystem;
    const { nodes } = cluster.world.setup;
    const side = cluster.members(['n1', 'n2']);
    expect(system.judge(side, nodes, {}).state).toBe('partly');
    expect(system.judge(cluster.members([...nodes]), nodes, {}).state).toBe('serving');
    expect(system.judge([], nodes, {}).state).toBe('down');
    const services = bankKeys.map((key) => system.judgeKey?.(key, side, nodes, {}));
    expect(services).toEqual(['read-write', 'none', 'none', 'read-write']);
    cluster.transfer('n4', 'alice', 'bob', 30, 'before-deciding');
    expect(system.judgeKey?.('alice', cluster.members(['n1']), nodes, {})).toBe('none');
  });
});

describe('the bank', () => {
  test('an unwritten key has the opening balance for a transfer, and is 0 for an increment', () => {
    const bank = new Bank();
    expect(bank.request('n1', { kind: 'increment', key: 'likes' }).result?.value).toBe(1);
    bank.transfer('n1', 'alice', 'bob', 30);
    expect(bank.request('n1', { kind: 'increment', key: 'bob', value: 5 }).result?.value).toBe(
      OPENING_BALANCE + 35,
    );
  });

  test('the default opening balance matches the workload’s', () => {
    const knob = twoPhaseCommitSystem.knobs.find(({ name }) => name === 'openingBalance');
    expect(knob?.default).toBe(OPENING_BALANCE);
  });

  test.each([
    [{ key: 'alice', to: 'bob', value: 101 }, 'insufficient funds: alice has 100'],
    [{ key: 'alice', to: 'alice', value: 1 }, 'the two accounts are the same'],
    [{ key: 'alice', to: 'bob', value: 0 }, '0 is not an amount of money'],
    [{ key: 'alice', to: 'items', value: 1 }, 'the key holds another kind of value'],
    [{ key: 'alice', to: 'name', value: 1 }, 'the value is not a whole number'],
  ])('%j is refused, and nothing changes', (request, error) => {
    const cluster = new Bank();
    cluster.request('n1', { kind: 'add', key: 'items', value: 'lamp' });
    cluster.request('n1', { kind: 'write', key: 'name', value: 'Ada' });
    expect(cluster.request('n4', { kind: 'transfer', ...request })).toMatchObject({ class: 'fail', error });
    cluster.pass(100);
    expect(cluster.balances()).toEqual([100, 100, 100, 100]);
  });

  test('single-key commands run at the key’s owner', () => {
    const cluster = new Bank();
    const results = [
      { kind: 'write', value: 'red' },
      { kind: 'cas', value: 'blue', expected: 'red' },
      { kind: 'cas', value: 'green', expected: 'red' },
      { kind: 'read' },
      { kind: 'delete' },
      { kind: 'increment', value: 5 },
    ] as const;
    const seen = results.map((operation) => cluster.request('n4', { key: 'x', ...operation }).result);
    expect(seen).toEqual([
      {},
      { applied: true },
      { applied: false, value: 'blue' },
      { value: 'blue' },
      {},
      { value: 5 },
    ]);
    for (const kind of ['add', 'add', 'remove'] as const) {
      cluster.request('n4', { kind, key: 's', value: kind });
    }
    cluster.request('n4', { kind: 'append', key: 'l', value: 1 });
    expect([cluster.read('n1', 's').result?.value, cluster.read('n1', 'l').result?.value]).toEqual([
      ['add'],
      [1],
    ]);
  });

  test('[2P4] the total is conserved while bots transfer through partitions and crashes', () => {
    const cluster = new Bank();
    for (let i = 0; i < 120; i++) {
      const random = randomAt(5, i);
      const node = `n${1 + (random % 5)}`;
      if (cluster.world.node(node).up) cluster.start(node, drawRequest(bank, random));
      if (i % 20 === 5) cluster.cut(['n1', 'n2'], ['n3', 'n4', 'n5']);
      if (i % 20 === 8) cluster.crash('n3');
      if (i % 20 === 13) cluster.restart('n3');
      if (i % 20 === 17) cluster.heal();
      cluster.pass(300);
    }
    cluster.pass(20_000);
    expect(totalOf(cluster.world, () => false)).toBe(400);
    const sum = cluster.balances().reduce((total: number, balance) => total + Number(balance), 0);
    expect(sum).toBe(400);
    const transfers = cluster.world.operations.filter(({ kind }) => kind === 'transfer');
    expect(transfers.filter((each) => each.class === 'ok').length).toBeGreaterThan(20);
    expect(transfers.filter((each) => each.class !== 'ok').length).toBeGreaterThan(5);
  });
});
