import { flushSync, mount, unmount } from 'svelte';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { pointAt } from '#client/src/diagrams/base/geometry.ts';
import { elementsOf } from '#client/src/diagrams/stage/elements.ts';
import { arrangeCrowd } from '#client/src/diagrams/stage/layout/crowd.ts';
import Messages from '#client/src/diagrams/stage/marks/Messages.svelte';
import { HOP_MS, STILL } from '#client/src/diagrams/stage/motion/choreograph.ts';
import Stage from '#client/src/diagrams/stage/Stage.svelte';
import { run } from '../support/scenes.ts';

const NODES = Array.from({ length: 12 }, (_, i) => `n${i + 1}`);
/** The partition has stopped a write on its way to n1. */
const scene = run({
  system: 'last-write-wins',
  nodes: NODES.length,
  groups: { A: NODES.slice(0, 1), B: NODES.slice(1) },
  steps: [
    { at: 500, do: 'cut', between: ['A', 'B'] },
    { at: 1000, do: 'write', node: 'n2', key: 'colour', value: 1 },
  ],
}).at(1500, { isLive: true, view: { kind: 'copies' } });

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function show(component, props): HTMLElement {
  const target = document.createElement('div');
  const shown = mount(component, { target, props });
  onTestFinished(() => unmount(shown));
  flushSync();
  return target;
}

test('background traffic moves while the story rests, stops at the partition, and ends', async () => {
  vi.useFakeTimers();
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  const activity = [{ id: 'heartbeat', from: 'n2', to: 'n1', fate: 'blocked' }];
  const stage = show(Stage, { scene: { ...scene, story: { ...scene.story, steps: [], activity } } });
  const frames = [];
  for (let time = 0; time < 2 * HOP_MS; time += 100) {
    await vi.advanceTimersByTimeAsync(100);
    frames.push([...stage.querySelectorAll('[data-sparks]')].map((path) => path.getAttribute('d')));
  }
  const placesOn = (path: number) => new Set(frames.map((frame) => frame[path]).filter(Boolean));
  expect(placesOn(0).size).toBeGreaterThan(3);
  expect(placesOn(1).size).toBe(1);
  expect(frames.at(-1)).toEqual(['', '']);
  expect(vi.getTimerCount()).toBe(0);
});

test('in a crowd, a stop sign never covers the partition’s label', () => {
  const elements = elementsOf(scene, false);
  const layout = arrangeCrowd(elements, new Map(), { width: 52, height: 20 }, null);
  const route = layout.routes.get(elements.trails.find(({ isStopped }) => isStopped).key);
  const { x, y } = pointAt(route.path, route.stop);
  const signsWithLabelAt = (offset: number): number => {
    const label = { x, y: y + offset, width: 4, height: 1.2 };
    const boxes = new Map(layout.boxes).set(elements.linkLabels[0].key, label);
    const props = { elements, layout: { ...layout, boxes }, playhead: { schedule: STILL, time: 0 } };
    return show(Messages, props).querySelectorAll('[data-stop]').length;
  };
  expect([0, 0.8, 2].map(signsWithLabelAt)).toEqual([0, 0, 1]);
});
