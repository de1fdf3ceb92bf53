import { describe, expect, test } from 'vitest';
import type { ClusterCommand } from '#shared/sim/command.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { Setup } from '#shared/sim/setup.ts';
import { World } from '#shared/sim/world.ts';
import { SYSTEMS } from '#shared/systems/index.ts';
import { resolveKnobs } from '#shared/systems/system.ts';
import { flatten } from '#shared/wire/frame.ts';
import { commandsAmong, createChance, lifetimeOf, liveThrough, setupOfSystem } from '../support/runs.ts';
import { sweepEvery, sweepSeeds } from '../support/sweep.ts';
import { toySetup } from '../support/toy.ts';
import { WITH_HUBS } from '../systems/hubs/hub-cluster.ts';

/**
 * Non-interference: a node's input stream depends only on its causal past. Two runs are identical up to a
 * partition. In the second, many things then happen on the far side, from which nothing reaches the near
 * side. The near side's streams must be byte for byte the same in both.
 */
type Partition = {
  readonly near: readonly NodeId[];
  readonly far: readonly NodeId[];
  readonly oneWay: boolean;
};

const COMMON = 3000;
const END = 13_000;

/** Every node's input stream in a run. With `farSeed`, the far side gets extra random commands. */
function streams(
  setup: Setup,
  partition: Partition,
  seed: number,
  farSeed: number | null,
): Map<NodeId, string> {
  const sent = new Map<NodeId, unknown[]>(setup.nodes.map((node) => [node, []]));
  const world = new World({ ...setup, seed });
  world.onInput = (node, input) => flatten(input, sent.get(node) ?? []);
  liveThrough(world, COMMON, createChance(seed));
  world.apply({ kind: 'heal', between: null });
  // In a one-way partition the far side still hears the near side, but stays outside its causal past.
  const { near, far, oneWay } = partition;
  world.apply({ kind: 'cut', from: { nodes: [...far] }, to: { nodes: [...near] }, oneWay });
  const nearChance = createChance(seed + 1000);
  const farChance = createChance(farSeed ?? 0);
  const end = lifetimeOf(setup.protocol.name, END);
  for (let now = COMMON; now < end; now += 25) {
    world.advance(now);
    if (nearChance(6) === 0) give(world, commandsAmong(near, nearChance), near);
    if (farSeed !== null && farChance(2) === 0) give(world, commandsAmong(far, farChance), far);
  }
  world.advance(end);
  return new Map([...sent].map(([node, flat]) => [node, JSON.stringify(flat)]));
}

/** Applies a command unless it is refused, which depends only on its own side. */
function give(world: World, command: ClusterCommand, side: readonly NodeId[]): void {
  const touchesAll = command.kind === 'heal' && side.length === world.setup.nodes.length;
  if (!touchesAll && world.refuse(command) === null) world.apply(command);
}

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];
const partitions: readonly Partition[] = [
  { near: nodes.slice(0, 3), far: nodes.slice(3), oneWay: false },
  { near: nodes.slice(0, 4), far: nodes.slice(4), oneWay: false },
  { near: nodes.slice(5), far: nodes.slice(0, 5), oneWay: false },
  { near: nodes.slice(0, 3), far: nodes.slice(3), oneWay: true },
];

const setups: readonly (readonly [string, Setup])[] = [
  ['the toy', toySetup({ nodes: 6, beatMs: 90, idleMs: 150, jitter: 9, connections: true })],
  ...SYSTEMS.map((system) => [system.id, setupOfSystem(system, 6, 1)] as const),
  ...WITH_HUBS.map(
    ([id, system]) =>
      [
        `${id} on hubs`,
        { ...setupOfSystem(system, 6, 1), knobs: resolveKnobs(system, { hubs: 4 }, 6) },
      ] as const,
  ),
];

describe.each(setups.map(([name, setup], row) => [name, setup, row] as const))(
  'events outside a node’s causal past do not affect its stream: %s',
  { timeout: 30_000 },
  (_, setup, row) => {
    test.each(sweepSeeds(4, 1))('seed %i', (seed) => {
      for (const partition of sweepEvery(2, partitions, row)) {
        const quiet = streams(setup, partition, seed, null);
        const busy = streams(setup, partition, seed, seed + 2000);
        for (const node of partition.near) expect(busy.get(node)).toBe(quiet.get(node));
        // The far side must differ, or the test would be vacuous.
        expect(partition.far.some((node) => busy.get(node) !== quiet.get(node))).toBe(true);
        expect(Math.min(...partition.near.map((node) => quiet.get(node)?.length ?? 0))).toBeGreaterThan(500);
      }
    });
  },
);

test('detects a leak through a random generator shared by all nodes', () => {
  const toy = toySetup({ nodes: 6, beatMs: 90, idleMs: 150 });
  const leaky = (): Setup => {
    let shared = 0;
    const step: Setup['protocol']['step'] = (state, input, env) => {
      const { saves, outputs } = toy.protocol.step(state, input, env);
      const late = outputs.map((output) => {
        return output.kind === 'set-timer' ? { ...output, after: output.after + (++shared % 3) } : output;
      });
      return { saves, outputs: late };
    };
    return { ...toy, protocol: { ...toy.protocol, step } };
  };
  const partition = { near: nodes.slice(0, 3), far: nodes.slice(3), oneWay: false };
  const busy = streams(leaky(), partition, 2, 2002);
  const quiet = streams(leaky(), partition, 2, null);
  expect(partition.near.some((node) => busy.get(node) !== quiet.get(node))).toBe(true);
});
