import { expect, test, vi } from 'vitest';
import { readsStepOf } from '#client/src/pages/console/reads/reads-step.ts';
import { shopStepOf } from '#client/src/pages/console/shop/shop-step.ts';
import { byFeature } from '#shared/boards/shop/design.ts';
import { tripFor } from '#shared/boards/shop/trip.ts';

/** A console on a healthy cluster of two nodes. */
function consoleAt(setup: string, phase: string, students: number, content: object = { trip: null }) {
  const classroom = {
    setup,
    summary: { students, sharing: [] },
    startSetup: vi.fn(),
    cues: { round: vi.fn() },
    roundOn: () => ({ phase, number: 1, content }),
  };
  const simulation = {
    header: { nodes: ['n1', 'n2'], knobs: {} },
    world: { faults: [], nodes: [], operations: [] },
  };
  return { classroom, live: { simulation, situation: {} } };
}

test.each([
  ['shop', 'design', 'warm-up', shopStepOf],
  ['reads', 'warm-up', 'predict', readsStepOf],
])(
  '%s: the large button grows the cluster for students who return during %s',
  (setup, phase, next, stepOf) => {
    const [fitting, crowded] = [consoleAt(setup, phase, 2), consoleAt(setup, phase, 3)];
    stepOf(fitting as never).press();
    expect(fitting.classroom.cues.round).toHaveBeenCalledWith(next, 1);
    const step = stepOf(crowded as never);
    step.press();
    expect(crowded.classroom.startSetup).toHaveBeenCalledWith(expect.objectContaining({ id: setup }));
    // A server's limit may keep the cluster from growing.
    step.options[0].press();
    expect(crowded.classroom.cues.round).toHaveBeenCalledExactlyOnceWith(next, 1);
  },
);

test('the cluster restarts if students share a node although somebody has left theirs to a bot', () => {
  const uneven = consoleAt('shop', 'lobby', 2);
  uneven.classroom.summary.sharing.push({ node: 'n1' }, { node: 'n1' });
  shopStepOf(uneven as never).press();
  expect(uneven.classroom.startSetup).toHaveBeenCalledOnce();
});

test('the shop’s reveal is offered once the replays have ended', () => {
  const content = {
    trip: tripFor(
      1,
      byFeature(() => 'ap'),
      2,
    ),
    result: null,
  };
  const labelOf = (isReplaying: boolean) =>
    shopStepOf(consoleAt('shop', 'catch-up', 2, { ...content, isReplaying }) as never).label;
  expect([true, false].map(labelOf)).toEqual(['Replaying…', 'Reveal']);
});
