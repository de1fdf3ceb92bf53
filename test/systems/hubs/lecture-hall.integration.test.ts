import { describe, expect, test } from 'vitest';
import { cellKey } from '#shared/boards/canvas/picture.ts';
import type { World } from '#shared/sim/world.ts';
import { etcd } from '#shared/systems/etcd/etcd.ts';
import { createChance } from '../../support/runs.ts';
import { sweepSeeds } from '../../support/sweep.ts';
import { countCopies, CUT, HEAL, hubWorld, stroke, wait, WITH_HUBS } from './hub-cluster.ts';

const NODES = 1000;
const STROKES_PER_SECOND = 100;

/** The highest counts in any one second. */
type Peaks = { messages: number; stalled: number };

function paint(world: World, seconds: number, chance: (bound: number) => number, peaks: Peaks): void {
  for (let second = 0; second < seconds; second++) {
    const before = world.counts.sent;
    for (let i = 0; i < STROKES_PER_SECOND; i++) {
      const node = world.nodes[5 + chance(NODES - 5)] ?? '';
      const key = cellKey({ number: 1, size: 48 }, chance(48 * 48));
      world.apply({ kind: 'operate', node, operation: stroke(key, `B ${node}`) });
      wait(world, 1000 / STROKES_PER_SECOND);
    }
    peaks.messages = Math.max(peaks.messages, world.counts.sent - before);
    peaks.stalled = Math.max(peaks.stalled, world.state.streams.stalled.length);
  }
}

describe('a lecture hall on five hubs', { timeout: 300_000 }, () => {
  test.each(WITH_HUBS)('%s: 1,000 painting nodes stay within their message counts', (_, system) => {
    for (const seed of sweepSeeds(20, 1)) {
      const world = hubWorld(system, NODES, seed);
      const chance = createChance(seed);
      const peaks = { messages: 0, stalled: 0 };
      world.apply(CUT);
      paint(world, 6, chance, peaks);
      world.apply(HEAL);
      paint(world, 2, chance, peaks);
      wait(world, 6000);
      expect(peaks.messages, `seed ${seed}`).toBeLessThan(15_000);
      expect(peaks.stalled, `seed ${seed}`).toBeLessThan(5000);
      expect(countCopies(world), `seed ${seed}`).toBe(1);
      const disks = world.nodes.slice(5).map((node) => system.protocol.durable(world.node(node).replica));
      const tables = (disks as { keys?: object; copy?: object }[]).map(({ keys, copy }) => keys ?? copy);
      // The nodes of one hub share a table.
      expect(new Set(tables).size, `seed ${seed}`).toBeLessThan(20);
    }
  });

  test('etcd’s majority has a leader within 3 s of the cut', () => {
    let elections = 0;
    // Caches take no part in elections, so a few stand for a thousand.
    for (const seed of sweepSeeds(20, 20)) {
      const world = hubWorld(etcd, 15, seed);
      const majority = world.groups['B'] ?? [];
      if (!majority.includes(world.leader ?? '')) elections++;
      world.apply(CUT);
      wait(world, 3000);
      expect(majority, `seed ${seed}`).toContain(world.leader);
    }
    expect(elections).toBeGreaterThan(4);
  });
});
