import { describe, expect, test } from 'vitest';
import { fatesOf } from '#shared/analysis/fates/fates.ts';
import { withBudget } from '#shared/base/work-budget.ts';
import { createSimulation } from '#shared/engine/engines.ts';
import { runScript } from '#shared/simulate/run.ts';
import { SYSTEMS } from '#shared/systems/index.ts';

const groups = { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5'] };
const cut = (second) => ({ at: second * 1000, do: 'cut', between: ['A', 'B'] });
const heal = (second) => ({ at: second * 1000, do: 'heal' });
const send = (second, node, kind, value?, more = {}) => ({
  at: second * 1000,
  do: kind,
  node,
  key: 'k',
  ...(value === undefined ? {} : { value }),
  ...more,
});

/** The minority's requests then wait in their connections to the leader. */
const lead = send(5, 'n4', 'lead', undefined, { key: 'n4' });

function run(system, steps, more = {}) {
  return runScript({ system, seed: 1, nodes: 5, groups, steps, until: steps.at(-1).at + 40_000, ...more });
}

/** Each write's fate and cause, in order. */
function fates(system, steps, more = {}) {
  return [...fatesOf(run(system, steps, more)).values()].map(({ fate, cause }) =>
    cause ? `${fate} ${cause}` : fate,
  );
}

describe('a single value', () => {
  test.each(SYSTEMS.map(({ id }) => id))(
    'on %s, the same value written again is another request',
    (system) => {
      const steps = [
        send(15, 'n1', 'write', 'red'),
        send(17, 'n1', 'write', 'blue'),
        send(19, 'n1', 'write', 'red'),
      ];
      expect(fates(system, steps, { until: 22_000 })).toEqual(['replaced n1-2', 'replaced n1-3', 'kept']);
      expect(fates(system, [steps[0], send(17, 'n1', 'delete')], { until: 20_000 })).toEqual([
        'replaced n1-2',
        'kept',
      ]);
    },
  );

  test.each(['red', 'green'])(
    'a timed-out write of %s that arrives late on etcd replaces, and loses nothing',
    (colour) => {
      const steps = [
        lead,
        cut(10),
        send(10.1, 'n1', 'write', colour),
        send(11, 'n4', 'write', 'green'),
        heal(20),
      ];
      expect(run('etcd', steps).world.operations[1].class).toBe('info');
      expect(fates('etcd', steps)).toEqual(['kept', 'replaced n1-1']);
      expect(fates('etcd', steps.slice(0, -1))).toEqual(['unknown', 'kept']);
    },
  );

  test('of two late writes of one value, one is kept', () => {
    const late = [send(10.1, 'n1', 'write', 'red'), send(10.2, 'n2', 'write', 'red')];
    expect(fates('etcd', [lead, cut(10), ...late, heal(20)]).sort()).toEqual(['kept', 'unknown']);
  });

  const both = [cut(1), send(2, 'n1', 'write', 'red'), send(3, 'n4', 'write', 'red')];

  test('the sides of a split brain conflict, until the later blind write replaces the other', () => {
    expect(fates('last-write-wins', both)).toEqual(['conflicting n4-1', 'conflicting n1-1']);
    expect(fates('last-write-wins', [...both, heal(4)])).toEqual(['replaced n4-1', 'kept']);
  });

  test('siblings conflict even if their values are equal', () => {
    expect(fates('vector-clock', [...both, heal(4)])).toEqual(['conflicting n4-1', 'conflicting n1-1']);
  });

  test('a copy that is merely behind keeps nothing', () => {
    const steps = [send(1, 'n1', 'write', 'red'), cut(2), send(3, 'n4', 'write', 'blue')];
    expect(fates('last-write-wins', steps)).toEqual(['replaced n4-1', 'kept']);
  });

  const skewed = [{ at: 0, do: 'skew', node: 'n1', offset: 5000 }, ...both, heal(4)];

  test('a write that an earlier one beats is lost, though its value is stored', () => {
    expect(fates('last-write-wins', skewed)).toEqual(['kept', 'lost n1-1']);
  });

  test('a later write does not undo a loss, also for a screen that starts from a checkpoint', () => {
    const steps = [...skewed, send(20, 'n5', 'write', 'red')];
    expect(fates('last-write-wins', steps)).toEqual(['replaced n5-1', 'lost n1-1', 'kept']);
    const simulation = run('last-write-wins', steps);
    const restored = createSimulation(simulation.header, JSON.parse(JSON.stringify(simulation.save())));
    expect(fatesOf(restored)).toEqual(fatesOf(simulation));
  });

  test('a rollback loses every write that it undoes', () => {
    const primary = run('mongodb', [send(20, 'n1', 'read')]).world.leader;
    const write = (second, value) => send(second, primary, 'write', value, { options: { w: 1 } });
    const isolate = { at: 25_000, do: 'isolate', node: primary };
    const steps = [write(20, 'red'), isolate, write(26, 'blue'), write(27, 'red'), heal(60)];
    expect(fates('mongodb', steps)).toEqual(['kept', `lost ${primary}-1`, `lost ${primary}-1`]);
  });

  describe('a rival on the new primary’s side does not hide a rollback', () => {
    const mongo = { groups: { A: ['n1', 'n2'], B: ['n3', 'n4', 'n5', 'n6'] }, nodes: 6 };
    const unsafe = (second, value) => send(second, 'n1', 'write', value, { options: { w: 1 } });

    test.each([
      ['after the election', 45, 55],
      ['before the election', 22, 55],
    ])('on MongoDB, sent %s', (_, sentAt, healedAt) => {
      const steps = [cut(20), unsafe(21, 'green'), send(sentAt, 'n5', 'write', 'gold'), heal(healedAt)];
      expect(fates('mongodb', steps, mongo)).toEqual(['lost n5-1', 'kept']);
      const nextRound = [cut(100), send(101, 'n5', 'write', 'x', { key: 'other' }), heal(105)];
      expect(fates('mongodb', [...steps, ...nextRound], mongo).slice(0, 2)).toEqual(['lost n5-1', 'kept']);
    });

    test('every discarded write is lost, and one from before the cut is replaced by the rival', () => {
      const writes = [unsafe(21, 'green'), unsafe(22, 'blue'), send(45, 'n5', 'write', 'gold')];
      expect(fates('mongodb', [unsafe(15, 'red'), cut(20), ...writes, heal(55)], mongo)).toEqual([
        'replaced n5-1',
        'lost n5-1',
        'lost n5-1',
        'kept',
      ]);
    });

    test('a rival that waits for the heal of a short cut replaces the write', () => {
      const steps = [cut(20), unsafe(21, 'green'), send(22, 'n5', 'write', 'gold'), heal(24)];
      expect(fates('mongodb', steps, mongo)).toEqual(['replaced n5-1', 'kept']);
    });

    test('on Redis Cluster', () => {
      // n2 is the master of the key's slot.
      const write = (second, node, value) => send(second, node, 'write', value, { key: 'colour' });
      const steps = [{ at: 2000, do: 'isolate', node: 'n2' }, write(3, 'n2', 'blue'), write(30, 'n1', 'red')];
      expect(fates('redis-cluster', [...steps, heal(45)], { seed: 7 })).toEqual(['lost n1-1', 'kept']);
    });

    test('on a primary with asynchronous replicas', () => {
      const steps = [cut(2), send(3, 'n1', 'write', 'blue'), send(20, 'n4', 'write', 'red'), heal(30)];
      const knobs = { mode: 'asynchronous', failover: 'automatic' };
      expect(fates('primary-replica', steps, { knobs })).toEqual(['lost n4-1', 'kept']);
    });
  });

  test('a long history costs work in proportion to its length, and a loss still reaches far back', () => {
    const taps = (from, count) =>
      Array.from({ length: count }, (_, i) => send(from + i, 'n4', 'write', i % 3));
    const skew = { at: 1_000_000, do: 'skew', node: 'n1', offset: 100_000 };
    const steps = [
      ...taps(0, 1000),
      skew,
      cut(1000),
      send(1001, 'n1', 'write', 0),
      ...taps(1002, 40),
      heal(1050),
    ];
    const simulation = run('last-write-wins', steps);
    const all = [...withBudget(20_000, () => fatesOf(simulation)).values()].map(({ fate }) => fate);
    expect(all).toEqual([...Array(1000).fill('replaced'), 'kept', ...Array(40).fill('lost')]);
  });

  test('a wiped disk loses all that was written to it', () => {
    const wipe = [...groups.A, ...groups.B].map((node) => ({ at: 3000, do: 'crash', node, disk: 'lost' }));
    expect(fates('single-copy', [send(1, 'n2', 'write', 1), send(2, 'n2', 'write', 2), ...wipe])).toEqual([
      'lost',
      'lost',
    ]);
  });

  test('either of two concurrent writes may win', () => {
    const steps = [send(5, 'n4', 'write', 1), send(5, 'n1', 'write', 2)];
    expect(fates('last-write-wins', steps)).toEqual(['kept', 'replaced n4-1']);
  });

  test('a refused write and a failed condition are not applied, and a read has no fate', () => {
    const crash = { at: 5000, do: 'crash', node: 'n1' };
    const steps = [
      crash,
      send(6, 'n1', 'write', 1),
      send(12, 'n2', 'cas', 2, { expected: 1 }),
      send(13, 'n2', 'read'),
    ];
    expect(fates('etcd', steps)).toEqual(['not-applied', 'not-applied']);
  });
});

describe('a seat', () => {
  const twice = [cut(1), send(2, 'n1', 'reserve', 'one'), send(3, 'n4', 'reserve', 'two'), heal(4)];
  const seats = { workload: 'seats' };

  test('promised twice is lost for one buyer', () => {
    expect(fates('last-write-wins', twice, seats)).toEqual(['lost n4-1', 'kept']);
    expect(fates('vector-clock', [...twice, send(20, 'n2', 'merge', 'one')], seats)).toEqual([
      'kept',
      'lost n2-1',
      'kept',
    ]);
  });

  test('given back is not lost', () => {
    const steps = [twice[1], send(2.5, 'n1', 'delete'), twice[2], send(5, 'n5', 'reserve', 'three')];
    expect(fates('last-write-wins', steps, seats)).toEqual([
      'replaced n1-2',
      'replaced n4-1',
      'kept',
      'not-applied',
    ]);
  });
});

describe('a cart', () => {
  const edits = [
    send(1, 'n2', 'add', 'bread'),
    cut(2),
    send(3, 'n1', 'remove', 'bread'),
    send(4, 'n4', 'add', 'figs'),
    heal(5),
  ];
  const merge = (keep, drop) => send(20, 'n3', 'merge', undefined, { items: { keep, drop } });

  test('loses one side’s edits to last write wins, for good', () => {
    expect(fates('last-write-wins', edits)).toEqual(['kept', 'lost n4-1', 'kept']);
    expect(fates('last-write-wins', [...edits, send(20, 'n5', 'remove', 'bread')])).toEqual([
      'replaced n5-1',
      'lost n4-1',
      'kept',
      'kept',
    ]);
  });

  test('loses what its merge leaves out or brings back', () => {
    expect(fates('vector-clock', edits)).toEqual(['replaced n1-1', 'conflicting n4-1', 'conflicting n1-1']);
    expect(fates('vector-clock', [...edits, merge(['bread', 'figs'], [])])).toEqual([
      'kept',
      'lost n3-1',
      'kept',
      'kept',
    ]);
    expect(fates('vector-clock', [...edits, merge([], ['bread', 'figs'])])).toEqual([
      'replaced n1-1',
      'kept',
      'lost n3-1',
      'kept',
    ]);
  });
});

describe('a number', () => {
  test('loses the likes of the side that wrote first', () => {
    const like = (second, node) => send(second, node, 'like');
    const steps = [
      like(1, 'n3'),
      cut(2),
      like(3, 'n4'),
      like(4, 'n1'),
      like(5, 'n2'),
      like(6, 'n5'),
      heal(7),
      like(20, 'n1'),
    ];
    expect(fates('last-write-wins', steps, { workload: 'feed' })).toEqual([
      'kept',
      'kept',
      'lost n5-1',
      'lost n5-1',
      'kept',
      'kept',
    ]);
  });

  test('loses a transfer whose debit was overwritten', () => {
    const steps = [
      cut(1),
      send(2, 'n1', 'transfer', 10, { to: 'x' }),
      send(3, 'n4', 'transfer', 25, { to: 'y' }),
      heal(4),
    ];
    expect(fates('last-write-wins', steps, { workload: 'bank' })).toEqual(['lost', 'kept']);
  });
});
