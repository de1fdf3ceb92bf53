import { describe, expect, test } from 'vitest';
import { currentEngine, foldOf } from '../../shared/engine/engines.ts';
import { compileScript } from '../../shared/simulate/compile.ts';
import { runScript } from '../../shared/simulate/run.ts';
import { parseScript } from '../../shared/simulate/script.ts';
import { flatten, unflatten } from '../../shared/wire/frame.ts';

const cut = {
  at: 0,
  do: 'cut',
  between: [
    ['n1', 'n2'],
    ['n3', 'n4', 'n5'],
  ],
};
const customer = (at, node, value, key = '2A') => ({ at, do: 'reserve', node, key, value });

function script(steps, knobs = {}, until = 10_000) {
  const cluster = { system: 'box-office', workload: 'seats', seed: 1, nodes: 5 };
  return parseScript(JSON.stringify({ ...cluster, knobs: { byHand: true, ...knobs }, steps, until }));
}

/** n1 is on the minority side, and has its first decision open from 1500 to 1600. */
function deciding(more = []) {
  const fold = runScript(script([cut, customer(1000, 'n1', 'Ada'), ...more], {}, 1550));
  const give = (command) => fold.apply({ seq: fold.seq + 1, at: fold.now, command, ref: null });
  const choice = (option) => ({ kind: 'decide', node: 'n1', decision: 'serve/1000001/0', option });
  return { fold, give, choice };
}

const outcomes = ({ world }) => world.operations.map((operation) => operation.error ?? operation.class);
const owners = ({ world }) => world.nodes.map((node) => world.view(node).data['2A']?.values[0]);

describe('an open decision', () => {
  test('has what the node knows, the rule and a deadline in true time', () => {
    const { fold } = deciding([{ at: 1200, do: 'skew', node: 'n1', offset: 60_000, drift: 1_000_000 }]);
    expect(fold.world.decision('n1')).toMatchObject({
      kind: 'serve',
      options: ['sell', 'refuse', 'wait'],
      rule: 'refuse',
      facts: { seat: '2A', customer: 'Ada', yes: ['n1', 'n2'], no: [], silent: ['n3', 'n4', 'n5'] },
      due: 1600,
      chosen: null,
    });
    expect(fold.world.decision('n2')).toBeNull();
  });

  test('goes by the rule if nobody chooses, and as chosen otherwise', () => {
    const absent = deciding();
    absent.fold.advance(1600);
    expect(absent.fold.world.moves).toMatchObject([{ node: 'n1', option: 'refuse', by: 'rule' }]);
    const { fold, give, choice } = deciding();
    give(choice('sell'));
    fold.advance(2000);
    expect(fold.world.moves).toMatchObject([{ opened: 1500, at: 1600, option: 'sell', by: 'hand' }]);
    expect(owners(fold)).toEqual(['Ada', 'Ada', undefined, undefined, undefined]);
  });

  test('refuses unknown, repeated and late choices', () => {
    const { fold, give, choice } = deciding();
    expect(fold.refuse(choice('haggle'))).toBe('option: haggle is not one of sell, refuse, wait');
    expect(fold.refuse({ ...choice('sell'), decision: 'x' })).toBe(
      'decision: x is not open at n1; its open decision is serve/1000001/0',
    );
    give(choice('wait'));
    expect(fold.refuse(choice('sell'))).toBe('decision: n1 has already chosen wait');
    fold.advance(1600);
    expect(fold.refuse(choice('sell'))).toMatch(/is not open at n1; it has no open decision/);
    fold.advance(4600);
    expect(fold.refuse(choice('sell'))).toMatch(/its open decision is serve\/1000001\/1/);
  });

  test('is lost in a crash and hidden by a pause', () => {
    const { fold, give, choice } = deciding();
    give({ kind: 'pause', node: 'n1' });
    expect(fold.world.decision('n1')).toBeNull();
    expect(fold.refuse(choice('sell'))).toBe('node: n1 is paused');
    give({ kind: 'crash', node: 'n1', disk: 'kept' });
    expect(fold.refuse(choice('sell'))).toBe('node: n1 is down');
    give({ kind: 'restart', node: 'n1' });
    fold.advance(3000);
    expect(fold.world.moves).toEqual([]);
    expect(fold.world.view('n2').facts).toEqual([]);
  });

  test('is the same on a phone and after a checkpoint', () => {
    const { fold, give, choice } = deciding();
    const mirror = currentEngine.mirror(fold.header, fold.world.seat('n1', {}));
    expect(mirror.decision).toEqual(fold.world.decision('n1'));
    const flat = [];
    fold.world.onInput = (node, input) => node === 'n1' && flatten(input, flat);
    give(choice('sell'));
    const resumed = foldOf(fold.header, JSON.parse(JSON.stringify(fold.save())));
    for (const each of [fold, resumed]) each.advance(5000);
    for (const input of unflatten(JSON.parse(JSON.stringify(flat)))) mirror.take(input);
    expect(resumed.digest()).toBe(fold.digest());
    expect(mirror.digest()).toBe(fold.world.nodeDigest('n1'));
    expect(mirror.moves).toEqual(fold.world.moves);
    expect(currentEngine.mirror(fold.header, fold.world.seat('n2', {})).moves).toEqual([]);
  });

  test('is not offered while a node is far behind', () => {
    const crowd = Array.from({ length: 300 }, (_, i) => customer(1000, 'n1', `c${i}`, `s${i}`));
    const fold = runScript(script(crowd, {}, 2000));
    expect(outcomes(fold)).toEqual(crowd.map(() => 'ok'));
  });
});

describe('the box office', () => {
  const both = [cut, customer(1000, 'n1', 'Ada'), customer(1200, 'n5', 'Grace'), { at: 4000, do: 'heal' }];

  test('refuses on the minority side if it prefers consistency', () => {
    const fold = runScript(script(both, { byHand: false }));
    expect(outcomes(fold)).toEqual(['refused: the seat could not be confirmed', 'ok']);
    expect(owners(fold)).toEqual(Array(5).fill('Grace'));
  });

  test('sells twice if it prefers availability, and every node then keeps the earlier sale', () => {
    const fold = runScript(script(both, { prefers: 'availability' }));
    expect(outcomes(fold)).toEqual(['ok', 'ok']);
    expect(fold.world.moves.filter(({ kind }) => kind === 'merge')).toHaveLength(5);
    expect(owners(fold)).toEqual(Array(5).fill('Ada'));
  });

  test('is left with different copies by a node that keeps the later sale', () => {
    const keep = { at: 0, do: 'decide', node: 'n4', decision: 'merge', option: 'mine' };
    const fold = runScript(script([...both, keep], { prefers: 'availability' }));
    expect(owners(fold)).toEqual(['Ada', 'Ada', 'Ada', 'Grace', 'Ada']);
  });

  test('hears of the other sale by waiting for the heal', () => {
    const fold = runScript(script([...both, { at: 0, do: 'decide', node: 'n1', option: 'wait' }]));
    expect(outcomes(fold)).toEqual(['taken by Grace', 'ok']);
  });
});

test('a script is told what is wrong with its setting or its choices', () => {
  const sell = { at: 0, do: 'decide', node: 'n1', option: 'sell' };
  expect(() => compileScript(script([], { byHand: 'vote' }))).toThrow('lists some of serve, merge');
  expect(() => compileScript({ ...script([]), system: 'riak' })).toThrow('riak has no decisions');
  expect(() => compileScript(script([sell], { byHand: false }))).toThrow('needs the setting knobs.byHand');
  expect(() => compileScript(script([sell]))).toThrow('steps[0].decision: n1 has no decision from 0');
  expect(() => compileScript(script([customer(0, 'n1', 'Ada'), { ...sell, option: 'x' }]))).toThrow(
    'steps[1].option: x is not one of sell, refuse',
  );
});
