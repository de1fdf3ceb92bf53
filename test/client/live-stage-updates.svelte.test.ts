import { flushSync, mount, unmount } from 'svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import LiveStage from '#client/src/diagrams/stage/live/LiveStage.svelte';
import { Simulation } from '#shared/engine/simulation.ts';
import { HEADER } from './console-support.ts';

test('the stage is drawn again for a new name, but not for a copy of the same names', () => {
  const simulation = new Simulation(HEADER);
  simulation.advance(4000);
  let names = $state.raw({ n1: 'Ana' });
  const props = {
    simulation,
    trace: null,
    revision: 0,
    get names() {
      return names;
    },
  };
  const stage = mount(LiveStage, { target: document.body, props });
  onTestFinished(() => unmount(stage));
  flushSync();
  const view = vi.spyOn(simulation.world, 'view');
  // The run goes on between two revisions.
  simulation.advance(4100);
  view.mockClear();

  flushSync(() => (names = { n1: 'Ana' }));
  expect(view).not.toHaveBeenCalled();
  flushSync(() => (names = { n1: 'Ben' }));
  expect(view).toHaveBeenCalled();
});
