import { expect, test, vi } from 'vitest';
import { LiveCluster } from '../../client/src/live/live-cluster.svelte.ts';
import { ENGINE_NUMBER } from '../../shared/engine/number.ts';
import type { Entry, Command } from '../../shared/engine/command.ts';
import { Simulation } from '../../shared/engine/simulation.ts';
import { packSimulation } from '../../shared/wire/whole.ts';
import type { Header } from '../../shared/engine/header.ts';

const HEADER: Header = {
  format: 'quorum-call',
  version: 1,
  engine: ENGINE_NUMBER,
  id: 'watched',
  opened: null,
  system: 'etcd',
  knobs: {},
  workload: 'key-value',
  seed: 3,
  nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
  groups: { A: ['n1', 'n2', 'n3'], B: ['n4', 'n5'] },
  network: { delay: 10, jitter: 5 },
};
const CUT: Command = { kind: 'cut', from: { group: 'A' }, to: { group: 'B' }, oneWay: false };

function entry(seq: number, at: number, command: Command): Entry {
  return { seq, at, command, ref: null };
}

function watching(): { live: LiveCluster; asked: () => number; run: (from: number, until: number) => void } {
  let asked = 0;
  const live = new LiveCluster({ resync: () => asked++, clock: () => 0 });
  live.takeRecording({ run: 'r1', header: HEADER, state: null, entries: [], now: 0 });
  const run = (from: number, until: number): void => {
    for (let now = from; now <= until; now += 16) live.tick(now);
  };
  return { live, asked: () => asked, run };
}

test('it shows nothing before the recording has come', () => {
  const live = new LiveCluster({ resync: () => undefined });
  live.tick(0);
  live.takeClock({ now: 1000, digest: null });
  live.tick(16);
  expect(live.networkView).toBeNull();
  expect(live.situation).toBeNull();
});

test('it goes with the clock and never ahead of it', () => {
  const { live, run } = watching();
  run(0, 32);
  for (let now = 100; now <= 4000; now += 100) {
    live.takeClock({ now, digest: null });
    run(now, now + 99);
    expect(live.simulation?.now).toBeLessThanOrEqual(now);
  }
  expect(live.simulation?.now).toBeGreaterThan(3500);
  expect(live.situation?.headline).toBe('quorum');
  // The clock stands: what is left is shown, and no more.
  run(4100, 8000);
  expect(live.simulation?.now).toBe(4000);
});

test('a cut is in the picture in the frame after it is known', () => {
  const { live, run } = watching();
  live.takeClock({ now: 2000, digest: null });
  run(0, 3000);
  live.takeClock({ now: 2100, digest: null });
  live.takeEntries({ entries: [entry(1, 2100, CUT)] });
  run(3016, 3016);
  expect(live.simulation?.seq).toBe(1);
  expect(live.situation?.sides).toHaveLength(2);
  expect(live.entries).toHaveLength(1);
});

test('a large cluster batches requests, shows a cut at once, and reports events only on demand', () => {
  const nodes = Array.from({ length: 70 }, (_, i) => `n${i + 1}`);
  const header = {
    ...HEADER,
    system: 'last-write-wins',
    nodes,
    groups: { A: nodes.slice(0, 30), B: nodes.slice(30) },
  };
  const listener = { start: vi.fn(), observe: vi.fn(), takeInput: vi.fn(), onUpdate: vi.fn() };
  const live = new LiveCluster({ resync: () => undefined, clock: () => 0, listener });
  live.takeRecording({ run: 'r1', header, state: null, entries: [], now: 0 });
  live.tick(0);
  function give(seq: number, command: Command): void {
    live.takeEntries({ entries: [entry(seq, seq, command)] });
    live.tick(16 * seq);
  }
  give(1, { kind: 'operate', node: 'n1', operation: { kind: 'write', key: 'colour', value: 'blue' } });
  expect(live.situation?.diverged).toBe(0);

  const release = live.requireListener();
  give(2, CUT);
  expect(live.situation).toMatchObject({ diverged: 1, isSplit: true });
  release();
  give(3, { kind: 'heal', between: null });
  expect(listener.start).toHaveBeenCalledOnce();
  expect(listener.observe.mock.calls).toEqual([[{ kind: 'command', at: 2, command: CUT }]]);
});

test('a digest that agrees changes nothing; one that differs asks for the recording anew', () => {
  const { live, asked, run } = watching();
  const truth = new Simulation(HEADER);
  truth.apply(entry(1, 500, CUT));
  truth.advance(900);
  live.takeEntries({ entries: [entry(1, 500, CUT)] });
  live.takeClock({ now: 900, digest: truth.digest() });
  run(0, 2000);
  expect(asked()).toBe(0);
  live.takeClock({ now: 1000, digest: '0123456789abcdef' });
  run(2016, 9000);
  expect(asked()).toBe(1);
});

test('a digest is compared before entries that came after it, even at its very time', () => {
  const { live, asked, run } = watching();
  const truth = new Simulation(HEADER);
  truth.advance(900);
  live.takeClock({ now: 900, digest: truth.digest() });
  live.takeEntries({ entries: [entry(1, 900, CUT)] });
  run(0, 2000);
  expect(asked()).toBe(0);
  expect(live.simulation?.seq).toBe(1);
});

test('a gap in the sequence asks anew; entries it has already do not', () => {
  const { live, asked, run } = watching();
  run(0, 10_000);
  live.takeEntries({ entries: [entry(1, 10, CUT)] });
  live.takeEntries({ entries: [entry(1, 10, CUT), entry(2, 20, { kind: 'heal', between: null })] });
  expect(asked()).toBe(0);
  live.takeEntries({ entries: [entry(4, 30, CUT)] });
  expect(asked()).toBe(1);
});

test('after a hidden tab it asks for the state of now instead of replaying what it missed', () => {
  const { live, asked, run } = watching();
  live.takeClock({ now: 1000, digest: null });
  run(0, 2000);
  live.takeClock({ now: 60_000, digest: null });
  live.tick(61_000);
  expect(asked()).toBe(1);
  const later = new Simulation(HEADER);
  later.advance(60_000);
  live.takeRecording({ run: 'r1', header: HEADER, state: packSimulation(later), entries: [], now: 60_000 });
  run(61_016, 61_100);
  expect(live.simulation?.now).toBe(60_000);
  expect(live.catchingUp).toBe(false);
});

test('replaying a long past is spread over frames', () => {
  let work = 0;
  const live = new LiveCluster({ resync: () => undefined, clock: () => (work += 3) });
  live.takeRecording({ run: 'r1', header: HEADER, state: null, entries: [], now: 10_000 });
  live.tick(0);
  expect(live.simulation?.now).toBeLessThan(200);
  expect(live.catchingUp).toBe(true);
  for (let now = 16; now < 10_000; now += 16) live.tick(now);
  expect(live.simulation?.now).toBe(10_000);
  expect(live.catchingUp).toBe(false);
});

test('what does not change in the picture stays the same object', () => {
  const { live, run } = watching();
  live.takeClock({ now: 3000, digest: null });
  run(0, 4000);
  const before = live.networkView;
  live.takeClock({ now: 3200, digest: null });
  run(4016, 5000);
  expect(live.networkView?.groups).toBe(before?.groups);
  expect(live.networkView?.nodes.filter((node) => before?.nodes.includes(node)).length).toBeGreaterThan(3);
});

test('a recording of a system that this page does not know is a failure in words', () => {
  const live = new LiveCluster({ resync: () => undefined });
  live.takeRecording({
    run: 'r1',
    header: { ...HEADER, system: 'no-such-system' },
    state: null,
    entries: [],
    now: 0,
  });
  expect(live.failure).toContain('no-such-system');
});
