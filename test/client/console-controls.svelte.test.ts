import { expect, test, vi } from 'vitest';
import { controlsOf } from '../../client/src/pages/console/controls/controls.ts';
import { CUT_AB } from './console-support.ts';
import { LocalConsole } from './local-console.ts';

function open() {
  const clusterConsole = new LocalConsole();
  const chooseGroups = vi.fn();
  return { clusterConsole, chooseGroups, controls: controlsOf(() => clusterConsole.state, chooseGroups) };
}

test('Cut cuts two groups apart at once, and leads to the choice when they are', async () => {
  const { clusterConsole, chooseGroups, controls } = open();
  controls.cut();
  await vi.waitFor(() => expect(clusterConsole.commands).toEqual([CUT_AB]));
  expect(chooseGroups).not.toHaveBeenCalled();
  controls.cut();
  expect(clusterConsole.commands).toHaveLength(1);
  expect(chooseGroups).toHaveBeenCalledTimes(1);
});

test('with three groups Cut asks which', async () => {
  const { clusterConsole, controls } = open();
  await clusterConsole.state.commands.send('test', { kind: 'group', name: 'C', nodes: ['n5'] });
  controls.cut();
  expect(clusterConsole.state.classroom.overlay).toBe('cut');
  expect(clusterConsole.commands).toHaveLength(1);
});

test('Undo takes back the healing, too, and then the cut', async () => {
  const { clusterConsole, controls } = open();
  await clusterConsole.state.commands.send('test', CUT_AB);
  await clusterConsole.state.commands.send('test', { kind: 'isolate', node: 'n4' });
  controls.heal();
  await vi.waitFor(() => expect(clusterConsole.state.undoing?.what).toMatch(/A ↔ B.*n4/));
  expect(clusterConsole.state.faults).toEqual([]);
  controls.undo();
  await vi.waitFor(() => expect(clusterConsole.state.faults).toHaveLength(2));
  expect(clusterConsole.run.simulation.world.isCut('n1', 'n4')).toBe(true);
  controls.undo();
  await vi.waitFor(() => expect(clusterConsole.state.faults).toHaveLength(1));
});

test('a fault that came after the healing is undone first', async () => {
  const { clusterConsole, controls } = open();
  await clusterConsole.state.commands.send('test', CUT_AB);
  controls.heal();
  await vi.waitFor(() => expect(clusterConsole.state.undoing?.isHealing).toBe(true));
  await clusterConsole.state.commands.send('test', { kind: 'crash', node: 'n1', disk: 'kept' });
  controls.undo();
  await vi.waitFor(() => expect(clusterConsole.commands.at(-1)).toEqual({ kind: 'restart', node: 'n1' }));
  expect(clusterConsole.state.undoing?.commands).toEqual([CUT_AB]);
});
