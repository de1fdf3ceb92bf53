import { cleanup, render } from '@testing-library/svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { accountOf } from '#shared/analysis/network/account.ts';
import LiveStage from '#client/src/diagrams/stage/live/LiveStage.svelte';
import { versionsOf } from '#client/src/diagrams/stage/marks/crowd-values.ts';
import { groupsOf } from '#client/src/diagrams/status/groups.ts';
import type { HeadlineText } from '#client/src/features/round/headline.ts';
import { LineReader, spokenLineOf } from '#client/src/live/line-reader.ts';
import { NewAddress } from '#client/src/features/wall/joining/new-address.svelte.ts';
import { writeAvailabilityOf } from '#client/src/features/wall/headline/write-availability.ts';
import { assess } from '#shared/analysis/situation.ts';
import type { NodeId, OperationRequest } from '#shared/sim/operation.ts';
import { summarize } from '#shared/analysis/summary.ts';
import { nodesOf } from '#shared/scene/contents.ts';
import { BUSY } from '#shared/scene/live.ts';
import { sceneOf } from '#shared/scene/scene.ts';
import { CUT, GuidedRun, HEAL, request } from '../support/guided-run.ts';
import { PLAIN } from '../support/scenes.ts';
import { Played, SIDES } from './wall-support.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

const write = (value: string): OperationRequest => ({ kind: 'write', key: 'colour', value });

function groupsIn({ simulation }: Played) {
  return groupsOf(simulation.world.groups, simulation.header.nodes);
}

function standing(played: Played): HeadlineText {
  return writeAvailabilityOf(accountOf(played.simulation), groupsIn(played));
}

function said(played: Played): string {
  return standing(played).text;
}

function sceneIn({ simulation }: Played) {
  return sceneOf(simulation, { ...PLAIN, since: simulation.now - 15_000, isLive: true });
}

const cardsOf = (played: Played, nodes: readonly NodeId[]) =>
  nodesOf(sceneIn(played)).filter(({ ids }) => nodes.includes(ids[0] ?? ''));

/** What most of some nodes hold, key by key. */
function held(played: Played, nodes: readonly NodeId[]): Record<string, string | undefined> {
  return Object.fromEntries(
    versionsOf(cardsOf(played, nodes)).map(({ holding, versions: [most] }) => [
      holding.key,
      most?.values.map(({ text }) => text).join(' | '),
    ]),
  );
}

function asked(played: Played, nodes: readonly NodeId[]): string[] {
  return cardsOf(played, nodes)
    .flatMap(({ requests }) => requests)
    .map(({ sender, label, outcome, got, anomaly }) =>
      [`${sender} ${label}:`, anomaly ?? outcome, ...got.map(({ text }) => text)].join(' '),
    );
}

function showStage({ simulation }: Played, names = {}): HTMLElement {
  return render(LiveStage, { simulation, trace: null, revision: 0, names }).container;
}

describe('what each side holds', () => {
  test.each<[string, string, OperationRequest, Record<string, string>, Record<string, string>]>([
    ['etcd', 'key-value', write('green'), { colour: 'empty' }, { colour: 'green' }],
    ['etcd', 'cart', { kind: 'add', key: 'cart', value: 'figs' }, { cart: 'empty' }, { cart: 'figs' }],
    ['etcd', 'stock', { kind: 'checkout', key: 'tickets', value: 2 }, { tickets: '10' }, { tickets: '8' }],
    ['etcd', 'feed', { kind: 'like', key: 'likes' }, { likes: '0' }, { likes: '1' }],
    ['etcd', 'chat', { kind: 'send', key: 'room', value: 'hello' }, { room: 'empty' }, { room: 'hello' }],
    ['etcd', 'lock', { kind: 'lock', key: 'printer', value: 'Ada' }, { printer: 'free' }, { printer: 'n4' }],
    [
      'zookeeper',
      'lock',
      { kind: 'lock', key: 'printer', value: 'Ada' },
      { printer: 'free' },
      { printer: 'Ada' },
    ],
    [
      'etcd',
      'seats',
      { kind: 'reserve', key: '1A', value: 'Ada' },
      { '1A': 'free' },
      { '1A': 'Ada', '3B': 'free' },
    ],
    [
      'etcd',
      'bank',
      { kind: 'transfer', key: 'alice', to: 'bob', value: 25 },
      { alice: '100', bob: '100' },
      { alice: '75', bob: '125', dave: '100' },
    ],
  ])('%s with %s', (system, workload, operation, before, after) => {
    const played = new Played(system, workload).cut().request('n4', operation, 3000);
    expect(held(played, SIDES.A)).toMatchObject(before);
    expect(held(played, SIDES.B)).toMatchObject(after);
  });

  test('two values that meet stand side by side', () => {
    const played = new Played('vector-clock').cut().request('n1', write('red')).request('n4', write('blue'));
    expect([held(played, SIDES.A), held(played, SIDES.B)]).toEqual([{ colour: 'red' }, { colour: 'blue' }]);
    played.heal();
    expect(held(played, SIDES.A)['colour']?.split(' | ').sort()).toEqual(['blue', 'red']);
  });

  test('with more keys than a card holds, each side lists them all', () => {
    const played = new Played('etcd', 'seats')
      .cut()
      .request('n4', { kind: 'reserve', key: '3B', value: 'Ada' }, 3000);
    const seats = [...showStage(played).querySelectorAll('[data-side]')].map((side) =>
      [...side.querySelectorAll('[data-key]')].map(({ textContent }) =>
        textContent.trim().replace(/\s+/g, ' '),
      ),
    );
    const free = ['1A', '1B', '2A', '2B', '3A'].map((seat) => `${seat} free`);
    expect(seats).toEqual([
      [...free, '3B free'],
      [...free, '3B Ada'],
    ]);
  });

  test('what Dynamo’s stand-ins keep for others is what their side holds, and is not lost', () => {
    const add = (value: string): OperationRequest => ({ kind: 'add', key: 'cart', value });
    const played = new Played('dynamo', 'cart');
    const { system, knobs } = played.simulation.plan;
    const owners = system.placement?.('cart', played.simulation.header.nodes, knobs) ?? [];
    const others = played.simulation.header.nodes.filter((node) => !owners.includes(node));
    played.give({ kind: 'cut', from: { nodes: others }, to: { nodes: [...owners] }, oneWay: false }, 20_000);
    played.request(others[0] ?? '', add('figs'), 3000);
    expect(held(played, others)).toEqual({ cart: 'figs' });
    expect(asked(played, others)).toEqual([`${others[0]} Add figs: OK`]);
  });
});

describe('who can write', () => {
  test('a majority and a minority are told apart, and nothing is all green meanwhile', () => {
    const played = new Played('etcd');
    expect(standing(played)).toMatchObject({ tone: 'ok', term: 'Quorum' });
    expect(said(played)).toBe('Everybody can write.');
    played.cut();
    expect(said(played)).toBe('B can write. A cannot.');
    expect(standing(played)).toMatchObject({ tone: 'info', term: 'No quorum' });
    expect(standing(played).detail).toMatch(/^A: 2 of 5 nodes: no majority/);
    played.heal();
    expect(said(played)).toBe('Everybody can write.');
  });

  test('sides that both write, and values that met, say so', () => {
    const played = new Played('vector-clock').cut();
    expect(said(played)).toBe('A and B accept writes independently.');
    played.request('n1', write('red')).request('n4', write('blue')).heal(130_000);
    expect(standing(played).term).toBe('Conflicts: 1');
  });

  test('nodes that are down are left out of everybody, and where nobody can write it says that', () => {
    const crash = (node: NodeId) => ({ kind: 'crash', node, disk: 'kept' }) as const;
    const played = new Played('etcd').give(crash('n1'), 5000);
    expect(said(played)).toBe('All but n1 can write.');
    played.give(crash('n2')).give(crash('n3'), 5000);
    expect(said(played)).toBe('Nobody can write.');
  });

  test('a single node that is cut off has a part of its own, and its group keeps its place', () => {
    const played = new Played('etcd').give({ kind: 'isolate', node: 'n1' }, 8000);
    const { groups, regions } = sceneIn(played);
    expect(groups.map(({ nodes }) => nodes.flatMap(({ ids }) => ids))).toEqual([['n1'], ['n2'], SIDES.B]);
    expect(regions).toEqual(sceneIn(new Played('etcd')).regions);
  });

  test('nodes that hear the leader by way of others only are not among those who can write', () => {
    const played = new Played('etcd');
    const leader = played.simulation.world.leader ?? '';
    const [far = ''] = SIDES.A.filter((node) => node !== leader);
    played.give({ kind: 'cut', from: { nodes: [far] }, to: { nodes: [leader] }, oneWay: false }, 5000);
    expect(assess(played.simulation).sides).toHaveLength(1);
    const told = accountOf(played.simulation);
    const { text, detail } = writeAvailabilityOf(told, groupsIn(played));
    expect(text).toContain(`${far} cannot.`);
    expect(detail).toMatch(`${far}: The leader, ${leader}, is out of reach.`);
  });
});

describe('what became of what was asked', () => {
  test('waiting is counted, and answers are told', () => {
    const played = new Played('etcd')
      .cut()
      .request('n4', write('green'))
      .request('n3', { kind: 'read', key: 'colour' });
    played.request('n1', write('blue'), 4200);
    expect(showStage(played).querySelector('.timer')?.textContent).toBe('waiting 4\u00a0s');
    expect(asked(played, SIDES.B)).toEqual(['n3 Read colour: got green', 'n4 Write green: OK']);
    played.simulation.advance(played.simulation.now + 12_000);
    expect(asked(played, SIDES.A)).toEqual(['n1 Write blue: unanswered: timeout']);
  });

  test('people come before bots once the class is busy', () => {
    const played = new Played('etcd').give({ kind: 'seat', node: 'n4', by: 'student' });
    const readAsBot = () => played.request('n3', { kind: 'read', key: 'colour' });
    played.request('n4', write('green'));
    for (let requests = 1; requests < BUSY.calmMax; requests++) readAsBot();
    expect(asked(played, SIDES.B)).toEqual(['n3 Read colour: got green', 'n4 Write green: OK']);
    readAsBot();
    expect(asked(played, SIDES.B)).toEqual(['n4 Write green: OK']);
  });

  test('a read that times out is not called refused, and an increment says its amount', () => {
    const cut = new Played('etcd').cut().request('n1', { kind: 'read', key: 'colour' }, 15_000);
    expect(asked(cut, SIDES.A)).toEqual(['n1 Read colour: unanswered: timeout']);
    const paid = new Played('single-copy').request('n1', { kind: 'increment', key: 'bill', value: 20 });
    expect(asked(paid, SIDES.A)).toEqual(['n1 Increment bill by 20: OK']);
  });

  test('a long value in a small picture ends with an ellipsis', () => {
    const { simulation } = new Played('etcd').request('n1', write('apples, bread, cheese'));
    expect(summarize(simulation).sides[0]?.holds).toBe('apples, bread, …');
  });

  test('a write that was saved and is in no replica any more is lost; one that was written over is replaced', () => {
    const add = (value: string): OperationRequest => ({ kind: 'add', key: 'cart', value });
    const carts = new Played('last-write-wins', 'cart')
      .cut()
      .request('n1', add('figs'))
      .request('n4', add('eggs'));
    expect(asked(carts, SIDES.A)).toEqual(['n1 Add figs: OK']);
    carts.heal();
    expect(asked(carts, SIDES.A)).toEqual(['n1 Add figs: write lost']);
    const values = new Played('etcd').request('n1', write('red')).request('n4', write('blue'));
    expect(asked(values, SIDES.A)).toEqual(['n1 Write red: OK, now replaced']);
    values.request('n4', write('red'));
    expect(asked(values, SIDES.A)).toEqual(['n1 Write red: OK']);
  });
});

test('people who hear the wall are told of a cut, what it does, and its end, each once', () => {
  const reader = new LineReader();
  const run = new GuidedRun('etcd', 'key-value').wait(4000);
  const listen = (seconds: number, ...taps): string[] =>
    Array.from({ length: 2 * seconds }).flatMap(
      () =>
        reader.read(
          spokenLineOf(
            run
              .give(...taps)
              .wait(500)
              .narrative.lines.at(-1),
          ),
          run.simulation.now,
        ) ?? [],
    );
  const tap = request('n4', 'write', 'colour', 'red');
  expect(listen(3, tap)).toEqual([]);
  run.give(CUT);
  expect(listen(20)).toEqual([
    'The network is partitioned: A cannot write without a quorum, and B can write.',
  ]);
  expect(listen(10, tap, request('n1', 'write', 'colour', 'red'))).toEqual([
    expect.stringMatching(/^A, without a quorum, confirmed 0 of/),
  ]);
  run.wait(15_000).give(HEAL);
  expect(listen(60).filter((text) => text.startsWith('After the heal'))).toHaveLength(1);
});

test('a changed address is marked for a while, the first one is not', () => {
  vi.useFakeTimers();
  const address = new NewAddress();
  for (const url of [null, 'http://a.test/j/K7M-2QD', 'http://a.test/j/K7M-2QD']) address.see(url);
  expect(address.isNew).toBe(false);
  address.see('http://b.test/j/K7M-2QD');
  expect(address.isNew).toBe(true);
  vi.advanceTimersByTime(120_000);
  expect(address.isNew).toBe(false);
});

test('the picture has its people’s names, and says of an old leader that it only thinks it leads', () => {
  const played = new Played('etcd');
  expect(showStage(played).textContent).not.toContain('thinks it leads');
  const leader = played.simulation.world.leader ?? '';
  played.give({ kind: 'isolate', node: leader }).request(leader, write('blue'), 300);
  const stage = showStage(played, { [leader]: 'Ana' });
  expect(stage.querySelector(`[data-node=${leader}]`)?.textContent).toContain('Ana');
  expect(stage.querySelector(`[data-copy=${leader}]`)?.textContent).toContain('thinks it leads');
  expect(stage.querySelector('.request')?.textContent).toMatch(/Write blue.*waiting/s);
});
