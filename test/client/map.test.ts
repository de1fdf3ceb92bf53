import { fireEvent, render, screen } from '@testing-library/svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { linkCommands } from '#client/src/diagrams/map/link-commands.ts';
import { findingMapOf, mapViewOf } from '#client/src/diagrams/map/map-view.ts';
import SmallMap from '#client/src/diagrams/map/SmallMap.svelte';
import LiveStage from '#client/src/diagrams/stage/live/LiveStage.svelte';
import { TAP_GUARD_MS } from '#client/src/ui/tap-guard.ts';
import { accountOf } from '#shared/analysis/network/account.ts';
import type { Finding } from '#shared/analysis/review/model.ts';
import { cellKey } from '#shared/boards/canvas/picture.ts';
import type { Command } from '#shared/engine/command.ts';
import { Simulation } from '#shared/engine/simulation.ts';
import { HEADER } from './console-support.ts';

afterEach(() => vi.useRealTimers());

/** Groups of three nodes, after their first election. */
function clusterOf(groups: number, setup: object = {}): Simulation {
  const nodes = Array.from({ length: 3 * groups }, (_, i) => `n${i + 1}`);
  const simulation = new Simulation({
    ...HEADER,
    system: 'etcd',
    workload: 'key-value',
    nodes,
    groups: Object.fromEntries(
      [...'ABCDEFGH'.slice(0, groups)].map((name, i) => [name, nodes.slice(3 * i, 3 * i + 3)]),
    ),
    ...setup,
  });
  simulation.advance(4000);
  return simulation;
}

function give(simulation: Simulation, commands: readonly Command[], thenMs = 0): Simulation {
  for (const command of commands)
    simulation.apply({ seq: simulation.seq + 1, at: simulation.now, command, ref: null });
  simulation.advance(simulation.now + thenMs);
  return simulation;
}

const ends = (from: string, to: string) => ({ from: { group: from }, to: { group: to }, oneWay: false });
const cut = (from: string, to: string, how = {}): Command => ({ kind: 'cut', ...ends(from, to), ...how });
const mapOf = (simulation: Simulation) => mapViewOf(accountOf(simulation));
const show = (simulation: Simulation, props = {}) =>
  render(LiveStage, { simulation, trace: null, revision: 0, ...props });
const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
const cables = () =>
  Object.fromEntries(all('[data-link]').map(({ dataset }) => [dataset.link, dataset.state]));

/** The leader's group, and then the others. */
function groupsByLeader({ world }: Simulation): string[] {
  const leads = (name: string) => Number(world.groups[name].includes(world.leader));
  return Object.keys(world.groups).sort((a, b) => leads(b) - leads(a));
}

describe('the picture', () => {
  test.each([4, 5])('of %i groups draws every link once, in its state', (groups) => {
    const faults: Command[] = [
      cut('A', 'C'),
      cut('B', 'D', { oneWay: true }),
      cut('A', 'B', { flap: { down: 500, up: 500 } }),
      { kind: 'cut', from: { nodes: ['n7'] }, to: { group: 'D' }, oneWay: false },
      { kind: 'link', ...ends('A', 'D'), delay: 300, loss: 200_000 },
    ];
    show(give(clusterOf(groups), faults));
    expect(all('[data-link]')).toHaveLength((groups * (groups - 1)) / 2);
    expect(cables()).toMatchObject({
      'A C': 'cut',
      'B D': 'backward',
      'A B': 'flapping',
      'C D': 'partly',
      'B C': 'up',
    });
    expect(screen.getByText('300 ms').parentElement.textContent).toContain('20 %');
    expect(
      screen.getByText('Links between Group B and Group D: one way only, from Group D to Group B'),
    ).toBeTruthy();
  });

  test('leaves a cut between groups to the cables, and keeps the zigzag for two', () => {
    const { unmount } = show(give(clusterOf(3), [cut('A', 'B'), cut('A', 'C')]));
    expect(all('[data-partition]')).toEqual([]);
    unmount();
    show(give(clusterOf(2, { workload: 'canvas' }), [cut('A', 'B')]));
    expect([cables(), all('[data-partition]').length]).toEqual([{ 'A B': 'cut' }, 1]);
  });

  test('says which group one cut link leaves unserved, and why', () => {
    const simulation = clusterOf(3);
    const [leading, stranded, third] = groupsByLeader(simulation);
    show(give(simulation, [cut(leading, stranded)], 5000));
    expect(screen.getByText(`Group ${leading}, leader ${simulation.world.leader}, served`)).toBeTruthy();
    expect(screen.getByText(`Group ${stranded}, not served, leader out of reach`)).toBeTruthy();
    expect(screen.getByText(`Group ${third}, served`)).toBeTruthy();
  });

  test('of the canvas gives each group its own copy', () => {
    const simulation = clusterOf(3, { workload: 'canvas' });
    const [leading, stranded] = groupsByLeader(simulation);
    const operation = {
      kind: 'reserve',
      key: cellKey({ number: 1, size: 8 }, 3),
      value: `${leading} p1`,
    } as const;
    give(
      simulation,
      [cut(leading, stranded), { kind: 'operate', node: simulation.world.leader, operation }],
      1000,
    );
    show(simulation);
    const painted = all('[data-copy]').map((copy) => [
      copy.dataset.copy,
      /: (\d+) of/.exec(copy.getAttribute('aria-label'))[1],
    ]);
    expect(Object.fromEntries(painted)).toEqual({ A: '1', B: '1', C: '1', [stranded]: '0' });
  });

  test('crowns both primaries of a split brain', () => {
    const knobs = { mode: 'asynchronous', failover: 'automatic', majority: false, failoverAfter: 3000 };
    const simulation = clusterOf(3, { system: 'primary-replica', workload: 'canvas', knobs });
    show(give(simulation, [cut('A', 'B'), cut('A', 'C')], 10_000));
    expect(all('[data-node].leader')).toHaveLength(2);
  });

  test('says what each side has of a majority, and shows the messages that wait at the cut', () => {
    const groups = { A: ['n1', 'n2', 'n3', 'n4'], B: ['n5', 'n6', 'n7', 'n8', 'n9'] };
    const mechanisms = () => all('[data-mechanism]').map(({ textContent }) => textContent.trim());
    const { unmount } = show(give(clusterOf(3, { groups }), [cut('A', 'B')], 10_000));
    expect(mechanisms()).toEqual(['has 4 votes, needs 5', 'has 5 votes, needs 5']);
    expect(all('[data-service]').map(({ textContent }) => textContent)).toEqual([
      'Cannot write',
      'Can write',
    ]);
    unmount();
    const write = { kind: 'operate', node: 'n1', operation: { kind: 'write', key: 'k', value: 1 } } as const;
    show(give(clusterOf(3, { groups, system: 'last-write-wins' }), [cut('A', 'B'), write], 100));
    expect(mechanisms()).toEqual(['5 messages wait at the cut']);
    expect(all('[data-queued]')).toHaveLength(3);
  });

  test('draws members without a vote small, and says so once', () => {
    const { unmount } = show(clusterOf(3, { system: 'mongodb' }));
    const widthOf = (node: string) => Number(all(`[data-node=${node}] rect`)[0].getAttribute('width'));
    expect(all('[data-non-voters]').map(({ textContent }) => textContent)).toEqual([
      'The 2 small nodes have no vote.',
    ]);
    expect(widthOf('n8')).toBeLessThan(0.75 * widthOf('n7'));
    unmount();
    show(clusterOf(3));
    expect(all('[data-non-voters]')).toEqual([]);
  });

  test('labels the parts of a divided group as headlines name them, and draws queued upkeep unlike data', () => {
    const groups = { A: ['n1', 'n2', 'n3', 'n4'], B: ['n5', 'n6', 'n7', 'n8', 'n9'] };
    const [from, to] = [{ nodes: ['n5', 'n6'] }, { nodes: [...groups.A, 'n7', 'n8', 'n9'] }];
    const simulation = give(clusterOf(3, { groups }), [{ kind: 'cut', from, to, oneWay: false }], 6000);
    show(simulation);
    expect(accountOf(simulation).sides.map(({ parts }) => parts)).toEqual([['A', 'B2'], ['B1']]);
    expect(all('[data-part]').map(({ textContent }) => textContent)).toEqual(['B2', 'B1']);
    expect(new Set(all('[data-queued]').map((token) => token.classList.contains('upkeep')))).toEqual(
      new Set([true]),
    );
  });

  test('crosses out a node that is down, but not one whose phone is offline', () => {
    const simulation = give(clusterOf(3), [
      { kind: 'seat', node: 'n1', by: 'student' },
      { kind: 'presence', node: 'n1', is: 'away' },
      { kind: 'crash', node: 'n2', disk: 'kept' },
    ]);
    show(simulation);
    expect(simulation.class.seats.n1.is).toBe('away');
    expect(all('[data-node].down').map(({ dataset }) => dataset.node)).toEqual(['n2']);
  });
});

test('a story’s map has the round’s cut links, its leaders and who was turned away', () => {
  const blocked = { state: 'cut', delayMs: null, loss: 0 };
  const map = findingMapOf({
    brokenLinks: [{ from: 'A', to: 'C', forward: blocked, backward: blocked }],
    groups: [
      { name: 'A', reason: 'led', requests: 0, harmed: 0, leaders: ['n2'] },
      { name: 'B', reason: 'too-few-replicas', requests: 5, harmed: 2 },
      { name: 'C', reason: 'ignored-votes', requests: 5, harmed: 5 },
    ],
  } as Finding);
  render(SmallMap, { map });
  expect(cables()).toEqual({ 'A B': 'up', 'A C': 'cut', 'B C': 'up' });
  expect(screen.getAllByRole('img').map((disc) => disc.title)).toEqual([
    'Group A, leader n2, served',
    'Group B, partly served, too few replicas',
    'Group C, not served, leader out of reach',
  ]);
});

describe('a tap on a link', () => {
  const button = (a: string, b: string) =>
    screen.getByRole('button', { name: new RegExp(`^Links between Group ${a} and Group ${b}`) });

  test.each([2, 6, 8])('reaches each link of %i groups', async (groups) => {
    const ontap = vi.fn();
    render(SmallMap, { map: mapOf(clusterOf(groups)), controls: { tool: 'cut', ontap } });
    expect(screen.getAllByRole('button')).toHaveLength((groups * (groups - 1)) / 2);
    await fireEvent.click(button('A', 'B'));
    await fireEvent.keyDown(button('A', 'B'), { key: 'Enter', shiftKey: true });
    expect(ontap.mock.calls).toMatchObject([
      [{ a: 'A', b: 'B' }, 'cut'],
      [{ a: 'A', b: 'B' }, 'one-way'],
    ]);
  });

  test('counts once if it is a double tap, although the link has changed in between', async () => {
    vi.useFakeTimers();
    const [simulation, ontap] = [clusterOf(3), vi.fn()];
    const { rerender } = render(SmallMap, { map: mapOf(simulation), controls: { tool: 'cut', ontap } });
    await fireEvent.click(button('A', 'B'));
    await rerender({ map: mapOf(give(simulation, [cut('A', 'B')])) });
    await fireEvent.click(button('A', 'B'));
    await fireEvent.click(button('A', 'C'));
    await vi.advanceTimersByTimeAsync(TAP_GUARD_MS);
    await fireEvent.click(button('A', 'B'));
    expect(ontap.mock.calls.map(([{ b, state }]) => `${b} ${state}`)).toEqual(['B up', 'C up', 'B cut']);
  });

  test('is not repeated while it waits for the server', async () => {
    vi.useFakeTimers();
    const ontap = vi.fn(() => new Promise((resolve) => setTimeout(resolve, 5000)));
    render(SmallMap, { map: mapOf(clusterOf(2)), controls: { tool: 'cut', ontap } });
    const callsAfter = async (ms: number) => {
      await vi.advanceTimersByTimeAsync(ms);
      await fireEvent.click(button('A', 'B'));
      return ontap.mock.calls.length;
    };
    expect([await callsAfter(0), await callsAfter(2000), await callsAfter(4000)]).toEqual([1, 1, 2]);
  });

  test.each([
    ['cut', ['cut 0', 'up 0']],
    ['one-way', ['backward 0', 'forward 0', 'up 0']],
    ['slow', ['up 500', 'up 0']],
  ] as const)('with the tool %s leads back to a cluster without faults', (tool, expected) => {
    const simulation = clusterOf(3);
    const states = expected.map(() => {
      give(simulation, linkCommands(mapOf(simulation).links[1], tool, simulation.world));
      const [{ state: other }, { state, delay }] = mapOf(simulation).links;
      expect(other).toBe('up');
      return `${state} ${delay}`;
    });
    expect([states, simulation.world.faults]).toEqual([expected, []]);
  });

  test('heals only its own link of a larger cut', () => {
    const others = { nodes: ['n4', 'n5', 'n6', 'n7', 'n8', 'n9'] };
    const simulation = give(clusterOf(3), [{ kind: 'cut', from: { group: 'A' }, to: others, oneWay: false }]);
    give(simulation, linkCommands(mapOf(simulation).links[0], 'cut', simulation.world));
    expect(mapOf(simulation).links.map(({ state }) => state)).toEqual(['up', 'cut', 'up']);
  });
});
