import { describe, expect, test } from 'vitest';
import { World } from '#shared/sim/world.ts';
import { etcd } from '#shared/systems/etcd/etcd.ts';
import { resolveKnobs } from '#shared/systems/system.ts';

const nodes = ['n1', 'n2', 'n3'];

/** Three members that have committed x = 1. `halts` collects the messages of those that exit. */
function startCluster() {
  const { protocol, driver } = etcd;
  const network = { delay: 10, jitter: 5 };
  const knobs = resolveKnobs(etcd, {}, nodes.length);
  const world = new World({ protocol, driver, knobs, nodes, groups: {}, network, seed: 1 });
  const pass = (time) => world.advance(world.now + time);
  const ask = (node, operation) => {
    world.apply({ kind: 'operate', node, operation });
    pass(6000);
    return world.operations.at(-1);
  };
  pass(3000);
  ask('n1', { kind: 'write', key: 'x', value: 1 });
  const halts: string[] = [];
  world.observe = (event) => {
    if (event.kind === 'mark' && event.mark.name === 'halt') halts.push(event.mark.text);
  };
  const leader = world.leader ?? '';
  const follower = nodes.find((node) => node !== leader) ?? '';
  return { world, pass, request: ask, halts, leader, follower };
}

describe('an etcd member that lost its disk', () => {
  test.each(['leader', 'follower'])('refuses to start, however often it is restarted (%s)', (role) => {
    const { world, pass, halts, ...roles } = startCluster();
    const node = roles[role];
    world.apply({ kind: 'crash', node, disk: 'lost' });
    for (let restart = 0; restart < 2; restart++) {
      pass(5000);
      world.apply({ kind: 'restart', node });
    }
    pass(5000);
    expect(halts).toEqual(Array(2).fill(`member ${node} has already been bootstrapped`));
    expect(world.node(node).up).toBe(false);
    expect(world.leader).not.toBeNull();
  });

  test('starts while partitioned, and panics when it hears from its leader', () => {
    const { world, pass, halts, follower } = startCluster();
    const others = nodes.filter((node) => node !== follower);
    world.apply({ kind: 'crash', node: follower, disk: 'lost' });
    world.apply({ kind: 'cut', from: { nodes: [follower] }, to: { nodes: others }, oneWay: false });
    world.apply({ kind: 'restart', node: follower });
    pass(3000);
    expect(world.node(follower).up).toBe(true);
    world.apply({ kind: 'heal', between: null });
    pass(10_000);
    expect(halts).toEqual([
      'panic: tocommit(2) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?',
    ]);
  });

  test('catches up once it has been removed and added again', () => {
    const { world, pass, request: ask, halts, leader, follower } = startCluster();
    world.apply({ kind: 'crash', node: follower, disk: 'lost' });
    expect(ask(leader, { kind: 'leave', key: follower })).toMatchObject({ class: 'ok' });
    expect(ask(leader, { kind: 'join', key: follower })).toMatchObject({ class: 'ok' });
    world.apply({ kind: 'restart', node: follower });
    pass(5000);
    expect(halts).toEqual([]);
    expect(ask(follower, { kind: 'read', key: 'x' })).toMatchObject({ result: { value: 1 } });
  });

  test('forms a new, empty cluster if all have lost theirs', () => {
    const { world, pass, request: ask, halts } = startCluster();
    for (const node of nodes) world.apply({ kind: 'crash', node, disk: 'lost' });
    for (const node of nodes) world.apply({ kind: 'restart', node });
    pass(5000);
    expect(halts).toEqual([]);
    expect(ask('n2', { kind: 'read', key: 'x' })).toMatchObject({ class: 'ok', result: { value: null } });
  });
});
