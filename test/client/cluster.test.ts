import { fireEvent, render, screen } from '@testing-library/svelte';
import { describe, expect, test, vi } from 'vitest';
import LiveStage from '#client/src/diagrams/stage/live/LiveStage.svelte';
import { situationText } from '#client/src/diagrams/status/situation-text.ts';
import { networkViewOf } from '#client/src/diagrams/status/network-view.ts';
import { ENGINE_NUMBER } from '#shared/engine/number.ts';
import { assess } from '#shared/analysis/situation.ts';
import type { Command } from '#shared/engine/command.ts';
import { Simulation } from '#shared/engine/simulation.ts';
import LiveConsole from './LiveConsole.svelte';

function simulationAfter(...commands: Command[]): Simulation {
  const simulation = new Simulation({
    format: 'quorum-call',
    version: 1,
    engine: ENGINE_NUMBER,
    id: 'drawn',
    opened: null,
    system: 'etcd',
    knobs: {},
    workload: 'key-value',
    seed: 3,
    nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
    groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5'] },
    network: { delay: 10, jitter: 5 },
  });
  simulation.advance(4000);
  commands.forEach((command, index) => simulation.apply({ seq: index + 1, at: 4000, command, ref: null }));
  return simulation;
}

const CUT: Command = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false };

describe('the picture as data', () => {
  test('after a heal, the situation says how many messages wait, and until when', () => {
    const simulation = simulationAfter(CUT);
    simulation.advance(9000);
    expect(assess(simulation).late).toBeNull();
    simulation.apply({ seq: 2, at: 9000, command: { kind: 'heal', between: null }, ref: null });
    const situation = assess(simulation);
    const { late } = situation;
    expect(late?.messages).toBeGreaterThan(3);
    expect(late?.retryIn).toBeGreaterThan(0);
    expect(situationText({ ...situation, late: { messages: 4, retryIn: 2100 } })).toMatch(
      /4 messages still queued: next retry in 3 s\.$/,
    );
    expect(situationText({ ...situation, late: { messages: 4, retryIn: 900 } })).not.toContain('queued');
    simulation.advance(20_000);
    expect(assess(simulation).late).toBeNull();
  });

  test('an isolated node says so itself', () => {
    const networkView = networkViewOf(simulationAfter({ kind: 'isolate', node: 'n4' }));
    expect(networkView.nodes.filter(({ isolated }) => isolated).map(({ id }) => id)).toEqual(['n4']);
  });

  test('a node is crashed or paused, and its student really away, independently of each other', () => {
    const networkView = networkViewOf(
      simulationAfter(
        { kind: 'crash', node: 'n1', disk: 'kept' },
        { kind: 'pause', node: 'n2' },
        { kind: 'seat', node: 'n3', by: 'student' },
        { kind: 'presence', node: 'n3', is: 'away' },
      ),
    );
    expect(networkView.nodes.map(({ state, seat }) => `${state} ${seat}`)).toEqual([
      'crashed bot',
      'paused bot',
      'up away',
      'up bot',
      'up bot',
    ]);
  });

  test('nothing changed: the very same picture', () => {
    const simulation = simulationAfter(CUT);
    const networkView = networkViewOf(simulation);
    expect(networkViewOf(simulation, networkView)).toBe(networkView);
  });
});

describe('the picture on the page', () => {
  function show(simulation: Simulation, props: object = {}): void {
    render(LiveConsole, { simulation, ...props });
  }

  test('every node has a name that says all that its signs say', () => {
    const simulation = simulationAfter(CUT);
    const leader = simulation.world.leader ?? '';
    show(simulation);
    const group = ['n4', 'n5'].includes(leader) ? 'B' : 'A';
    const name = new RegExp(`^${leader}, Group ${group}, leader, term \\d+, bot$`);
    expect(screen.getByRole('button', { name })).toBeTruthy();
  });

  test('one node is in the tab order, arrows go to the others', async () => {
    show(simulationAfter());
    const nodes = screen.getAllByRole('button', { name: /^n\d/ });
    expect(nodes.filter((node) => node.getAttribute('tabindex') === '0')).toHaveLength(1);
    const first = nodes.find((node) => node.getAttribute('tabindex') === '0');
    first?.focus();
    await fireEvent.keyDown(first!, { key: 'ArrowRight' });
    expect(document.activeElement).not.toBe(first);
    expect(document.activeElement?.getAttribute('tabindex')).toBe('0');
  });

  test('Enter chooses a node; Shift and an arrow move it to the next group', async () => {
    const onselect = vi.fn();
    const oncommand = vi.fn();
    show(simulationAfter(), { onselect, oncommand });
    const node = screen.getByRole('button', { name: /^n1,/ });
    await fireEvent.keyDown(node, { key: 'Enter' });
    expect(onselect).toHaveBeenCalledWith('n1');
    await fireEvent.keyDown(node, { key: 'ArrowRight', shiftKey: true });
    expect(oncommand).toHaveBeenCalledWith({ kind: 'move', node: 'n1', group: 'B' });
  });

  test('X marks nodes, and a button cuts the marked ones off', async () => {
    const oncommand = vi.fn();
    show(simulationAfter(), { oncommand });
    for (const name of [/^n2,/, /^n3,/, /^n4,/, /^n3,/])
      await fireEvent.keyDown(screen.getByRole('button', { name }), { key: 'x' });
    await fireEvent.click(screen.getByRole('button', { name: 'Cut off n2, n4' }));
    expect(oncommand.mock.calls).toEqual([
      [{ ...CUT, from: { nodes: ['n1', 'n3', 'n5'] }, to: { nodes: ['n2', 'n4'] } }],
    ]);
    expect(screen.queryByRole('button', { name: /^Cut off/ })).toBeNull();
  });

  function wall(simulation: Simulation, names = {}): string {
    render(LiveStage, { simulation, trace: null, revision: 0, names });
    return screen.getByRole('img', { name: /Group A/ }).getAttribute('aria-label') ?? '';
  }

  test('the same is there as text, with what each side can do', () => {
    const text = wall(simulationAfter(CUT), { n5: 'Ana' });
    for (const part of ['Between Group A and Group B: partition', 'Group A, 3 of 5: majority', 'Ana: '])
      expect(text).toContain(part);
  });

  test('a slow and lossy link is labelled', () => {
    const links = { from: { group: 'A' }, to: { group: 'B' }, oneWay: false };
    wall(simulationAfter({ kind: 'link', ...links, delay: 210, jitter: 5, loss: 300_000 }));
    expect(screen.getByText(/^210\sms, 30\s?% lost$/)).toBeTruthy();
  });

  test('a student who is really offline is marked', () => {
    wall(
      simulationAfter(
        { kind: 'seat', node: 'n3', by: 'student' },
        { kind: 'presence', node: 'n3', is: 'away' },
      ),
    );
    expect(screen.getAllByRole('img', { name: /offline/ })).toEqual([
      screen.getByLabelText('n3: student offline'),
    ]);
  });

  test('on a wall nothing can be focused', () => {
    wall(simulationAfter());
    expect(screen.queryAllByRole('button')).toEqual([]);
  });
});
