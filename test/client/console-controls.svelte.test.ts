import { expect, test, vi } from 'vitest';
import { controlsOf } from '../../client/src/pages/console/controls/controls.ts';
import { CUT_AB } from './console-support.ts';
import { LocalDesk } from './console-desk.ts';

function open() {
  const desk = new LocalDesk();
  const chooseGroups = vi.fn();
  return { desk, chooseGroups, controls: controlsOf(() => desk.state, chooseGroups) };
}

test('Cut cuts two groups apart at once, and leads to the choice when they are', async () => {
  const { desk, chooseGroups, controls } = open();
  controls.cut();
  await vi.waitFor(() => expect(desk.commands).toEqual([CUT_AB]));
  expect(chooseGroups).not.toHaveBeenCalled();
  controls.cut();
  expect(desk.commands).toHaveLength(1);
  expect(chooseGroups).toHaveBeenCalledTimes(1);
});

test('with three groups Cut asks which', async () => {
  const { desk, controls } = open();
  await desk.state.commands.give('test', { kind: 'group', name: 'C', nodes: ['n5'] });
  controls.cut();
  expect(desk.state.classroom.overlay).toBe('cut');
  expect(desk.commands).toHaveLength(1);
});

test('Undo takes back the healing, too, and then the cut', async () => {
  const { desk, controls } = open();
  await desk.state.commands.give('test', CUT_AB);
  await desk.state.commands.give('test', { kind: 'isolate', node: 'n4' });
  controls.heal();
  await vi.waitFor(() => expect(desk.state.undoing?.what).toMatch(/A ↔ B.*n4/));
  expect(desk.state.faults).toEqual([]);
  controls.undo();
  await vi.waitFor(() => expect(desk.state.faults).toHaveLength(2));
  expect(desk.run.simulation.world.isCut('n1', 'n4')).toBe(true);
  controls.undo();
  await vi.waitFor(() => expect(desk.state.faults).toHaveLength(1));
});

test('a fault that came after the healing is undone first', async () => {
  const { desk, controls } = open();
  await desk.state.commands.give('test', CUT_AB);
  controls.heal();
  await vi.waitFor(() => expect(desk.state.undoing?.isHealing).toBe(true));
  await desk.state.commands.give('test', { kind: 'crash', node: 'n1', disk: 'kept' });
  controls.undo();
  await vi.waitFor(() => expect(desk.commands.at(-1)).toEqual({ kind: 'restart', node: 'n1' }));
  expect(desk.state.undoing?.commands).toEqual([CUT_AB]);
});
