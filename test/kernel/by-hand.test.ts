import { describe, expect, test } from 'vitest';
import { currentEngine, createSimulation } from '#shared/engine/engines.ts';
import { compileScript } from '#shared/simulate/compile.ts';
import { runScript } from '#shared/simulate/run.ts';
import { parseScript } from '#shared/simulate/script.ts';
import { flatten, unflatten } from '#shared/wire/frame.ts';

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
  const simulation = runScript(script([cut, customer(1000, 'n1', 'Ada'), ...more], {}, 1550));
  const give = (command) =>
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
  const choice = (option) => ({ kind: 'decide', node: 'n1', decision: 'serve/1000001/0', option });
  return { simulation, give, choice };
}

const outcomes = ({ world }) => world.operations.map((operation) => operation.error ?? operation.class);
const owners = ({ world }) => world.nodes.map((node) => world.view(node).data['2A']?.values[0]);

describe('an open decision', () => {
  test('has the node’s facts, the rule and a deadline in true time', () => {
    const { simulation } = deciding([{ at: 1200, do: 'skew', node: 'n1', offset: 60_000, drift: 1_000_000 }]);
    expect(simulation.world.decision('n1')).toMatchObject({
      kind: 'serve',
      options: ['sell', 'refuse', 'wait'],
      rule: 'refuse',
      facts: { seat: '2A', customer: 'Ada', yes: ['n1', 'n2'], no: [], silent: ['n3', 'n4', 'n5'] },
      due: 1600,
      chosen: null,
    });
    expect(simulation.world.decision('n2')).toBeNull();
  });

  test('follows the rule unless somebody chooses', () => {
    const absent = deciding();
    absent.simulation.advance(1600);
    expect(absent.simulation.world.moves).toMatchObject([{ node: 'n1', option: 'refuse', by: 'rule' }]);
    const { simulation, give, choice } = deciding();
    give(choice('sell'));
    simulation.advance(2000);
    expect(simulation.world.moves).toMatchObject([{ opened: 1500, at: 1600, option: 'sell', by: 'hand' }]);
    expect(owners(simulation)).toEqual(['Ada', 'Ada', undefined, undefined, undefined]);
  });

  test('refuses unknown, repeated and late choices', () => {
    const { simulation, give, choice } = deciding();
    expect(simulation.refuse(choice('haggle'))).toBe('option: haggle is not one of sell, refuse, wait');
    expect(simulation.refuse({ ...choice('sell'), decision: 'x' })).toBe(
      'decision: x is not open at n1; its open decision is serve/1000001/0',
    );
    give(choice('wait'));
    expect(simulation.refuse(choice('sell'))).toBe('decision: n1 has already chosen wait');
    simulation.advance(1600);
    expect(simulation.refuse(choice('sell'))).toMatch(/is not open at n1; it has no open decision/);
    simulation.advance(4600);
    expect(simulation.refuse(choice('sell'))).toMatch(/its open decision is serve\/1000001\/1/);
  });

  test('is lost in a crash and hidden by a pause', () => {
    const { simulation, give, choice } = deciding();
    give({ kind: 'pause', node: 'n1' });
    expect(simulation.world.decision('n1')).toBeNull();
    expect(simulation.refuse(choice('sell'))).toBe('node: n1 is paused');
    give({ kind: 'crash', node: 'n1', disk: 'kept' });
    expect(simulation.refuse(choice('sell'))).toBe('node: n1 is down');
    give({ kind: 'restart', node: 'n1' });
    simulation.advance(3000);
    expect(simulation.world.moves).toEqual([]);
    expect(simulation.world.view('n2').facts).toEqual([]);
  });

  test('is the same on a phone and after a checkpoint', () => {
    const { simulation, give, choice } = deciding();
    const mirror = currentEngine.mirror(simulation.header, simulation.world.seat('n1', {}));
    expect(mirror.decision).toEqual(simulation.world.decision('n1'));
    const flat = [];
    simulation.world.onInput = (node, input) => node === 'n1' && flatten(input, flat);
    give(choice('sell'));
    const resumed = createSimulation(simulation.header, JSON.parse(JSON.stringify(simulation.save())));
    for (const each of [simulation, resumed]) each.advance(5000);
    for (const input of unflatten(JSON.parse(JSON.stringify(flat)))) mirror.take(input);
    expect(resumed.digest()).toBe(simulation.digest());
    expect(mirror.digest()).toBe(simulation.world.nodeDigest('n1'));
    expect(mirror.moves).toEqual(simulation.world.moves);
    expect(currentEngine.mirror(simulation.header, simulation.world.seat('n2', {})).moves).toEqual([]);
  });

  test('is not offered while a node is far behind', () => {
    const crowd = Array.from({ length: 300 }, (_, i) => customer(1000, 'n1', `c${i}`, `s${i}`));
    const simulation = runScript(script(crowd, {}, 2000));
    expect(outcomes(simulation)).toEqual(crowd.map(() => 'ok'));
  });
});

describe('the box office', () => {
  const both = [cut, customer(1000, 'n1', 'Ada'), customer(1200, 'n5', 'Grace'), { at: 4000, do: 'heal' }];

  test('refuses on the minority side if it prefers consistency', () => {
    const simulation = runScript(script(both, { byHand: false }));
    expect(outcomes(simulation)).toEqual(['refused: the seat could not be confirmed', 'ok']);
    expect(owners(simulation)).toEqual(Array(5).fill('Grace'));
  });

  test('sells twice if it prefers availability, and every node then keeps the earlier sale', () => {
    const simulation = runScript(script(both, { prefers: 'availability' }));
    expect(outcomes(simulation)).toEqual(['ok', 'ok']);
    expect(simulation.world.moves.filter(({ kind }) => kind === 'merge')).toHaveLength(5);
    expect(owners(simulation)).toEqual(Array(5).fill('Ada'));
  });

  test('stays diverged if a node keeps the later sale', () => {
    const keep = { at: 0, do: 'decide', node: 'n4', decision: 'merge', option: 'mine' };
    const simulation = runScript(script([...both, keep], { prefers: 'availability' }));
    expect(owners(simulation)).toEqual(['Ada', 'Ada', 'Ada', 'Grace', 'Ada']);
  });

  test('learns of the other sale by waiting for the heal', () => {
    const simulation = runScript(script([...both, { at: 0, do: 'decide', node: 'n1', option: 'wait' }]));
    expect(outcomes(simulation)).toEqual(['taken by Grace', 'ok']);
  });
});

test('an invalid setting or choice in a script is explained', () => {
  const sell = { at: 0, do: 'decide', node: 'n1', option: 'sell' };
  expect(() => compileScript(script([], { byHand: 'vote' }))).toThrow('lists some of serve, merge');
  expect(() => compileScript({ ...script([]), system: 'riak' })).toThrow('riak has no decisions');
  expect(() => compileScript(script([sell], { byHand: false }))).toThrow('needs the setting knobs.byHand');
  expect(() => compileScript(script([sell]))).toThrow('steps[0].decision: n1 has no decision from 0');
  expect(() => compileScript(script([customer(0, 'n1', 'Ada'), { ...sell, option: 'x' }]))).toThrow(
    'steps[1].option: x is not one of sell, refuse',
  );
});
