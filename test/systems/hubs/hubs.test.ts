import { describe, expect, test } from 'vitest';
import { labelMessage } from '#shared/describe/messages/index.ts';
import { hubGroups } from '#shared/systems/common/hubs/layout.ts';
import { etcd } from '#shared/systems/etcd/etcd.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { vectorClock } from '#shared/systems/textbook/vector-clock.ts';
import {
  ask,
  countCopies,
  cut,
  CUT,
  HEAL,
  holders,
  hubSetup,
  hubWorld,
  RELAYED,
  running,
  stroke,
  wait,
  WITH_HUBS,
} from './hub-cluster.ts';

const HUBS = ['n1', 'n2', 'n3', 'n4', 'n5'];
const NINE = [...HUBS, 'n6', 'n7', 'n8', 'n9'];

describe('the layout', () => {
  test('group A is two of five hubs with their nodes', () => {
    expect(hubSetup(etcd).groups['A']).toEqual(['n1', 'n2', 'n6', 'n7', 'n8', 'n9']);
  });

  test('minorityNodes sets how many nodes belong to the minority of the hubs', () => {
    expect(hubGroups(NINE, { hubs: 3, minorityNodes: 4 })).toEqual([
      ['n1', 'n4', 'n5', 'n6', 'n7'],
      ['n2', 'n8'],
      ['n3', 'n9'],
    ]);
    expect(hubGroups(NINE, {})).toEqual([]);
  });

  test.each([
    [{ hubs: 5 }, 4, 'knobs.hubs: 5 is more than the 4 nodes'],
    [{ minorityNodes: 2 }, 9, 'knobs.minorityNodes: needs at least 2 hubs'],
    [{ hubs: 5, minorityNodes: 5 }, 9, 'knobs.minorityNodes: 5 is more than the 4 nodes that are not hubs'],
    [{ hubs: 5, learners: 1 }, 9, 'knobs.learners: cannot be combined with hubs'],
  ])('%j is refused for %i nodes', (knobs, nodes, error) => {
    expect(() => resolveKnobs(etcd, knobs, nodes)).toThrow(error);
  });
});

describe.each(WITH_HUBS)('%s on hubs', (id, system) => {
  test('a stroke reaches every node within half a second, and equal copies are one object', () => {
    const world = hubWorld(system);
    expect(ask(world, 'n6', stroke('cell', 'ada')).class).toBe('ok');
    expect(holders(world, 'cell')).toEqual(world.nodes);
    expect(ask(world, 'n15', stroke('cell', 'bob')).error).toBe('taken by ada');
    expect(world.view('n6').data).toBe(world.view('n15').data);
    expect(world.view('n6').hub).toEqual({ node: 'n1', isAnswering: true });
    expect(world.view('n1').attached).toBe(2);
  });

  test('a deletion reaches every node', () => {
    const world = hubWorld(system);
    ask(world, 'n6', stroke('cell', 'ada'));
    ask(world, 'n15', { kind: 'delete', key: 'cell' });
    expect(holders(world, 'cell')).toEqual([]);
  });

  test('a node fetches a batch that was lost', () => {
    const world = hubWorld(system);
    world.apply(cut(['n1'], ['n6'], true));
    ask(world, 'n15', stroke('first', 'ada'));
    expect(holders(world, 'first')).not.toContain('n6');
    world.apply(HEAL);
    ask(world, 'n15', stroke('second', 'ada'), 800);
    expect(countCopies(world)).toBe(1);
    expect(world.view('n6').hub?.node).toBe('n1');
  });

  test('the nodes of a crashed hub fail over, and return after its restart', () => {
    const world = hubWorld(system);
    world.apply({ kind: 'crash', node: 'n1', disk: 'kept' });
    wait(world, 4000);
    expect(world.view('n6').hub).toEqual({ node: 'n2', isAnswering: true });
    ask(world, 'n6', stroke('cell', 'ada'));
    expect(holders(world, 'cell')).toEqual(running(world));
    world.apply({ kind: 'restart', node: 'n1' });
    wait(world, 4000);
    expect(world.view('n6').hub).toEqual({ node: 'n1', isAnswering: true });
    expect(world.view('n2').attached).toBe(2);
    expect(countCopies(world)).toBe(1);
  });

  test.each([
    ['both ways', cut(['n6'], ['n1'])],
    ['towards the hub', cut(['n6'], ['n1'], true)],
    ['from the hub', cut(['n1'], ['n6'], true)],
  ])('a node fails over if its link is cut %s', (_, command) => {
    const world = hubWorld(system);
    world.apply(command);
    wait(world, 9000);
    expect(world.view('n6').hub).toEqual({ node: 'n2', isAnswering: true });
    ask(world, 'n6', stroke('cell', 'ada'));
    expect(holders(world, 'cell')).toEqual(world.nodes);
  });

  test('a restarted node resumes from its cursor', () => {
    const world = hubWorld(system);
    ask(world, 'n6', stroke('before', 'ada'));
    world.apply({ kind: 'crash', node: 'n6', disk: 'kept' });
    ask(world, 'n15', stroke('meanwhile', 'bob'));
    const received: (string | null)[] = [];
    world.onInput = (node, { input }) => {
      if (node !== 'n6' || input.kind !== 'arrival') return;
      const { role, key } = labelMessage({ system: id }, input.body);
      if (role === 'data') received.push(key);
    };
    world.apply({ kind: 'restart', node: 'n6' });
    wait(world, 1000);
    expect(received).toEqual(['meanwhile']);
    expect(countCopies(world)).toBe(1);
  });

  test('the messages of a stroke are described and labelled with its cell and value', () => {
    const world = hubWorld(system);
    const seen: string[] = [];
    world.observe = (event) => {
      if (event.kind !== 'sent' || event.flight.body.kind !== 'message') return;
      const { from, to, body } = event.flight;
      const { role, values } = labelMessage({ system: id }, body);
      if (role !== 'data' || (from !== 'n6' && to !== 'n6')) return;
      expect(system.protocol.describeMessage(body.message)).toContain('cell');
      seen.push(`${from} ${to} ${values.join()}`);
    };
    ask(world, 'n6', stroke('cell', 'ada'));
    expect(new Set(seen)).toEqual(new Set(['n6 n1 ada', 'n1 n6 ada']));
  });
});

describe('etcd with caches', () => {
  const judge = (world: ReturnType<typeof hubWorld>, group: string) =>
    etcd.judge(
      (world.groups[group] ?? []).map((node) => ({ node, view: world.view(node) })),
      world.nodes,
      resolveKnobs(etcd, { hubs: 5 }, 15),
    );

  test('only members count for the quorum, and the minority refuses strokes but serves stale reads', () => {
    const world = hubWorld(etcd);
    expect(world.view('n6')).toMatchObject({
      role: 'cache',
      leader: world.leader,
      members: { voters: HUBS },
    });
    world.apply(CUT);
    wait(world, 4000);
    expect(judge(world, 'A').text).toMatch(/^2 of 5 members: no majority/);
    expect(judge(world, 'B').text).toMatch(/^3 of 5 members: a majority/);
    expect(world.view('n6')).toMatchObject({ leader: null, hub: { node: 'n1', isAnswering: true } });
    expect(ask(world, 'n6', stroke('cell', 'ada'))).toMatchObject({
      class: 'fail',
      error: 'etcdserver: no leader',
    });
    expect(ask(world, 'n15', stroke('cell', 'bob')).class).toBe('ok');
    const stale = ask(
      world,
      'n6',
      { kind: 'read', key: 'cell', options: { consistency: 'serializable' } },
      0,
    );
    expect(stale.result?.value).toBeNull();
    expect(ask(world, 'n6', { kind: 'read', key: 'cell' }, 11_000).class).toBe('fail');
  });

  test('a cache leaves a member that has no leader for one that has', () => {
    const world = hubWorld(etcd);
    world.apply(cut(['n1', 'n2'], ['n3', 'n4', 'n5']));
    wait(world, 8000);
    expect(world.view('n6').hub?.node).toBe('n3');
    expect(ask(world, 'n6', stroke('cell', 'ada')).class).toBe('ok');
  });

  test('a cache that reaches no member invents no error: strokes wait for their deadline', () => {
    const world = hubWorld(etcd);
    world.apply({ kind: 'isolate', node: 'n6' });
    const inFlight = ask(world, 'n6', stroke('cell', 'ada'), 3100);
    expect(world.view('n6')).toMatchObject({ leader: null, hub: { isAnswering: false } });
    const unsent = ask(world, 'n6', stroke('cell', 'ada'), 10_000);
    const error = 'context deadline exceeded';
    expect(inFlight).toMatchObject({ class: 'info', error });
    expect(unsent).toMatchObject({ class: 'fail', error });
  });

  test('a stroke in flight is unknown as soon as the cache has found another member', () => {
    const world = hubWorld(etcd);
    world.apply(cut(['n6'], ['n1']));
    expect(ask(world, 'n6', stroke('cell', 'ada'), 3500).error).toMatch(/EOF$/);
  });

  test('a member that restarts without a quorum serves no cache', () => {
    const world = hubWorld(etcd);
    world.apply(CUT);
    world.apply({ kind: 'crash', node: 'n1', disk: 'kept' });
    world.apply({ kind: 'restart', node: 'n1' });
    wait(world, 6000);
    expect(world.view('n6').hub).toEqual({ node: 'n2', isAnswering: true });
    world.apply(HEAL);
    wait(world, 20_000);
    expect(world.view('n6').hub).toEqual({ node: 'n1', isAnswering: true });
  });

  test('a watch resumes at another member', () => {
    const world = hubWorld(etcd);
    ask(world, 'n6', { kind: 'watch', key: 'cell' });
    world.apply({ kind: 'crash', node: 'n1', disk: 'kept' });
    wait(world, 3500);
    ask(world, 'n15', stroke('cell', 'bob'), 2000);
    expect(world.operations[0]?.result?.value).toBe('bob');
  });

  test('a duplicated request is applied once, whatever the clocks say', () => {
    const world = hubWorld(etcd);
    world.apply({ kind: 'skew', node: 'n1', offset: 60_000 });
    const links = { from: { nodes: ['n6'] }, to: { nodes: ['n1'] }, oneWay: true };
    world.apply({ kind: 'link', ...links, duplication: 1_000_000 });
    ask(world, 'n6', { kind: 'write', key: 'cell', value: 'ada' });
    expect(world.view('n6').data['cell']?.revision).toBe(2);
  });

  test('the members cannot be changed, but leadership can be handed over', () => {
    const world = hubWorld(etcd);
    expect(ask(world, 'n6', { kind: 'join', key: 'n6' }).error).toBe('etcdserver: permission denied');
    const next = world.leader === 'n2' ? 'n3' : 'n2';
    expect(ask(world, 'n6', { kind: 'lead', key: next }).class).toBe('ok');
    expect(world.leader).toBe(next);
  });
});

describe.each(RELAYED)('%s with relays', (_, system) => {
  test('a node without a relay accepts writes, keeps them through a crash, and sends them later', () => {
    const world = hubWorld(system);
    world.apply({ kind: 'isolate', node: 'n6' });
    expect(ask(world, 'n6', stroke('cell', 'ada'), 0).class).toBe('ok');
    world.apply({ kind: 'crash', node: 'n6', disk: 'kept' });
    world.apply({ kind: 'restart', node: 'n6' });
    wait(world, 4000);
    expect(world.view('n6')).toMatchObject({ unconfirmed: 1, hub: { isAnswering: false } });
    expect(holders(world, 'cell')).toEqual(['n6']);
    expect(ask(world, 'n6', stroke('cell', 'bob'), 0).error).toBe('taken by ada');
    world.apply(HEAL);
    wait(world, 3000);
    expect(holders(world, 'cell')).toEqual(world.nodes);
    expect(world.view('n6').unconfirmed).toBe(0);
  });

  test('a write survives the loss of its author and of the only relay that had it', () => {
    const world = hubWorld(system);
    world.apply(cut(['n1'], HUBS.slice(1)));
    ask(world, 'n6', stroke('cell', 'ada'));
    expect(holders(world, 'cell')).toEqual(['n1', 'n6', 'n7']);
    for (const node of ['n1', 'n6']) world.apply({ kind: 'crash', node, disk: 'lost' });
    wait(world, 30_000);
    expect(holders(world, 'cell')).toEqual(running(world));
  });

  test('a relay that lost its disk does not skip changes for those who read its old feed', () => {
    const world = hubWorld(system);
    ask(world, 'n6', stroke('cell', 'ada'));
    for (const value of [1, 2, 3]) ask(world, 'n6', { kind: 'write', key: 'cell', value });
    world.apply({ kind: 'crash', node: 'n1', disk: 'lost' });
    world.apply({ kind: 'restart', node: 'n1' });
    ask(world, 'n15', stroke('other', 'bob'), 2500);
    expect(holders(world, 'other')).toEqual(world.nodes);
  });
});

test('with vector clocks, both sides’ strokes become siblings everywhere, until a merge', () => {
  const world = hubWorld(vectorClock);
  world.apply(CUT);
  ask(world, 'n6', stroke('cell', 'ada'));
  ask(world, 'n15', stroke('cell', 'bob'), 10_000);
  world.apply(HEAL);
  wait(world, 2000);
  expect(world.view('n7').data['cell']?.values.toSorted()).toEqual(['ada', 'bob']);
  expect(countCopies(world)).toBe(1);
  ask(world, 'n6', { kind: 'merge', key: 'cell', value: 'bob' });
  expect(world.view('n14').data['cell']?.values).toEqual(['bob']);
  expect(countCopies(world)).toBe(1);
});
