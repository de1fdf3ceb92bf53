import { flushSync, mount, unmount } from 'svelte';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { HOP_MS } from '#client/src/diagrams/stage/motion/choreograph.ts';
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

test('a crowd has a disc for every node, and a sign where a message stops', () => {
  const stage = show(Stage, { scene, isLive: true });
  expect([...stage.querySelectorAll('[data-node]')].map((disc) => disc.getAttribute('data-node'))).toEqual(
    NODES,
  );
  expect(stage.querySelectorAll('[data-stop=blocked]')).toHaveLength(1);
});

test('a leader’s crown tilts once its side has no majority', () => {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  const cluster = run({
    system: 'etcd',
    steps: [
      { at: 4000, do: 'lead', node: 'n1' },
      { at: 8000, do: 'cut', between: ['A', 'B'] },
    ],
  });
  const crownsAt = (time: number) => {
    const stage = show(Stage, { scene: cluster.at(time, { since: time }) });
    return ['.leader .crown', '.outvoted .crown'].map((crown) => stage.querySelectorAll(crown).length);
  };
  expect([7000, 8300].map(crownsAt)).toEqual([
    [1, 0],
    [1, 1],
  ]);
});

test('a stale read is not marked as a success, unlike a fresh one', () => {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  const reads = run({
    system: 'last-write-wins',
    steps: [
      { at: 500, do: 'cut', between: ['A', 'B'] },
      { at: 1000, do: 'write', node: 'n1', key: 'colour', value: 'red' },
      ...['n2', 'n5'].map((node) => ({ at: 2000, do: 'read', node, key: 'colour' })),
    ],
  }).at(2500, { since: 2000 });
  const stage = show(Stage, { scene: reads });
  const isWrongAt = (node: string) =>
    stage.querySelector(`[data-measure="requests ${node}"] .wrong`) !== null;
  expect(['n2', 'n5'].map(isWrongAt)).toEqual([false, true]);
});
