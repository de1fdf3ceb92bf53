import { beforeAll, describe, expect, test } from 'vitest';
import { describeNode } from '#client/src/diagrams/stage/parts/describe-node.ts';
import { loadEngine } from '#server/platform/load-engine.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import type { Scene } from '#shared/scene/model.ts';
import type { ScriptStep } from '#shared/simulate/script.ts';
import { nodeIn, nodesIn, run } from '../support/scenes.ts';

const write = (at: number, node: string, value: string, options = {}): ScriptStep => ({
  at,
  do: 'write',
  node,
  key: 'colour',
  value,
  options,
});
const cut = (at: number): ScriptStep => ({ at, do: 'cut', between: ['A', 'B'] });
const heal = (at: number): ScriptStep => ({ at, do: 'heal' });
const card = (scene: Scene, node: string) => describeNode(nodeIn(scene, node));

// Engine 7 reports these facts only as text.
describe.each([7, ENGINE_NUMBER])('on engine %i', (engine) => {
  beforeAll(() => loadEngine({ engine }));

  test('a write without a majority is uncommitted in every view, and then dropped', () => {
    const steps: ScriptStep[] = [
      { at: 4000, do: 'lead', node: 'n1' },
      write(8000, 'n4', 'red'),
      cut(12_000),
      write(12_100, 'n1', 'blue'),
      heal(22_000),
    ];
    const etcd = run({ system: 'etcd', steps }, engine);
    for (const kind of ['copies', 'quorum', 'latency', 'replies'] as const)
      expect(card(etcd.at(12_500, { view: { kind } }), 'n2')).toBe('n2: holds red, blue (uncommitted)');
    const split = etcd.at(21_000);
    expect(card(split, 'n4')).not.toContain('blue');
    expect(card(etcd.at(30_000, { earlier: [split] }), 'n2')).toBe(
      'n2: holds red, blue (rolled back), term 2',
    );
  });

  test('a value that MongoDB shows before it is committed is marked', () => {
    const steps = [write(30_000, 'n4', 'red'), cut(35_000), write(38_000, 'n1', 'blue', { w: 1 })];
    const scene = run({ system: 'mongodb', knobs: { priority: 2 }, steps }, engine).at(40_000);
    expect(card(scene, 'n1')).toBe('n1: primary, holds blue (uncommitted)');
  });

  test('a stand-in’s copy and a coordinator’s hint name their owners', () => {
    const groups = { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5', 'n6'] };
    const dynamo = run(
      { system: 'dynamo', nodes: 6, groups, steps: [cut(7000), write(10_000, 'n2', 'blue')] },
      engine,
    );
    expect(card(dynamo.at(17_000), 'n1')).toBe('n1: holds blue (for n4)');
    const steps = [cut(1000), write(2000, 'n2', 'blue', { consistency: 'ONE' })];
    const cassandra = run(
      { system: 'cassandra', nodes: 3, groups: { A: ['n1'], B: ['n2', 'n3'] }, steps },
      engine,
    );
    expect(card(cassandra.at(9000), 'n2')).toBe('n2: holds blue, keeps blue (for n1)');
  });

  test.each(['last-write-wins', 'cassandra', 'dynamodb'])('%s stamps its values', (system) => {
    const scene = run({ system, nodes: 3, groups: {}, steps: [write(5000, 'n1', 'red')] }, engine).at(9000, {
      view: { kind: 'clocks' },
    });
    expect(card(scene, 'n2')).toBe('n2: holds red (12:00:05)');
  });

  test('a prepared account shows its lock and its pending balance', () => {
    const options = { crash: 'before-deciding' };
    const steps: ScriptStep[] = [
      { at: 1000, do: 'transfer', node: 'n1', key: 'alice', to: 'bob', value: 25, options },
    ];
    const scene = run(
      { system: 'two-phase-commit', workload: 'bank', nodes: 4, groups: {}, steps },
      engine,
    ).at(3000);
    expect(card(scene, 'n1')).toBe('n1: crashed, no decision, 2 of 2 votes');
    expect(card(scene, 'n3')).toBe('n3: in doubt, holds alice 100 (locked), 75 (uncommitted), voted yes');
  });

  test('the lock service shows its lease, and the resource its highest token', () => {
    const steps: ScriptStep[] = [
      { at: 3000, do: 'lock', node: 'n3', key: 'printer' },
      { at: 4000, do: 'write', node: 'n3', key: 'page', value: 'draft' },
    ];
    const scene = run(
      { system: 'lease', workload: 'lock', knobs: { checkTokens: true }, groups: {}, steps },
      engine,
    ).at(5000);
    expect(card(scene, 'n1')).toBe('Lock service: holder: n3, token 1');
    expect(card(scene, 'n2')).toBe('Storage: holds draft, rejects tokens below\u00a01');
  });

  test('a Redis master without a majority has stopped', () => {
    const groups = { A: ['n2', 'n4'], B: ['n1', 'n3', 'n5', 'n6'] };
    const scene = run({ system: 'redis-cluster', nodes: 6, groups, steps: [cut(1000)] }, engine).at(30_000);
    expect(['n1', 'n2'].map((node) => nodeIn(scene, node).role)).toEqual(['master', 'stopped master']);
  });
});

test('ZooKeeper’s leader shows a proposal that has no quorum', () => {
  const zooKeeper = run({
    system: 'zookeeper',
    steps: [
      write(5000, 'n5', 'red'),
      { at: 8000, do: 'cut', from: 'n5', to: ['n1', 'n2', 'n3', 'n4'] },
      write(8100, 'n5', 'blue'),
    ],
  });
  expect(card(zooKeeper.at(8500), 'n5')).toBe('n5: leader, holds red, blue (uncommitted)');
});

test('HBase’s write-ahead log is visible on the nodes that do not serve the row', () => {
  const scene = run({ system: 'hbase', steps: [write(10_000, 'n2', 'red')] }).at(14_000);
  const cards = nodesIn(scene).map(describeNode);
  expect(cards.filter((text) => text.includes('holds red'))).toHaveLength(1);
  expect(cards.filter((text) => text.includes('log entry red committed'))).toHaveLength(2);
});

test('an election shows numbered log entries beside the votes, unless its view leaves them out', () => {
  const steps: ScriptStep[] = [{ at: 100, do: 'timeout', node: 'n3' }, write(1000, 'n3', 'red')];
  const knobs = { byHand: true, preVote: false, electionMs: 20_000 };
  const cluster = run({ system: 'etcd', nodes: 3, groups: {}, knobs, steps, until: 3000 });
  const cardIn = (view) => card(cluster.at(3000, { view: { kind: 'votes', ...view } }), 'n1');
  expect(cardIn({ keys: ['colour'] })).toBe('n1: log entry 2: red committed, term 1, voted for n3');
  expect(cardIn({})).toBe(cardIn({ keys: ['colour'] }));
  expect(cardIn({ logs: false })).toBe('n1: term 1, voted for n3');
});

test('an item counts as resurrected once every cart has it again, and not if someone added it', () => {
  const change = (at: number, kind: 'add' | 'remove', node: string, value: string): ScriptStep => ({
    at,
    do: kind,
    node,
    key: 'cart',
    value,
  });
  const steps = [
    change(1000, 'add', 'n1', 'apples'),
    cut(3000),
    change(4000, 'remove', 'n1', 'apples'),
    change(5000, 'add', 'n4', 'figs'),
    heal(6000),
    change(20_000, 'add', 'n1', 'apples'),
  ];
  const shop = run({ system: 'last-write-wins', workload: 'cart', steps });
  expect([5500, 19_000, 25_000].map((time) => card(shop.at(time), 'n4'))).toEqual([
    'n4: holds apples, figs',
    'n4: holds apples, figs (apples is back)',
    'n4: holds apples, figs',
  ]);
});

test('chat messages name their senders, unless several sent the same text', () => {
  const send = (at: number, node: string, value: string): ScriptStep => ({
    at,
    do: 'send',
    node,
    key: 'room',
    value,
  });
  const steps = [send(1000, 'n2', 'Lunch?'), send(2000, 'n1', 'Yes'), send(3000, 'n3', 'Yes')];
  const scene = run({ system: 'outbox', workload: 'chat', steps }).at(5000, { labels: { n2: 'Ada' } });
  expect(card(scene, 'n4')).toBe('n4: holds Lunch? from Ada, Yes, Yes');
});

test('with two stores, a card names the store of each key and its role there', () => {
  const shop = run({
    system: 'dynamo',
    knobs: { n: 5 },
    stores: { stock: { system: 'etcd' } },
    workload: 'shop',
    steps: [],
  });
  const cards = (...keys: string[]) =>
    nodesIn(shop.at(9000, { view: { kind: 'copies', keys } }))
      .map(describeNode)
      .join('\n');
  expect(cards('cart/basket', 'stock/lamp')).toContain(
    'leader, holds basket empty in Dynamo, holds lamp 10 in etcd',
  );
  expect(cards('cart/basket')).not.toContain('leader');
});

test('of many balances, only one node in each group shows all', () => {
  const pay = (at: number, node: string, to: string): ScriptStep => ({
    at,
    do: 'transfer',
    node,
    key: 'alice',
    to,
    value: 100,
  });
  const scene = run({
    system: 'last-write-wins',
    workload: 'bank',
    steps: [cut(1000), pay(2000, 'n1', 'bob'), pay(3000, 'n4', 'carol')],
  }).at(4000);
  expect(nodesIn(scene).map(({ holdings }) => holdings.length)).toEqual([3, 1, 1, 3, 1]);
});
