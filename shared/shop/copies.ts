import { isRunning } from '../analysis/situation.ts';
import { lookUp, unorderedKeysOf } from '../base/table.ts';
import type { CatchUp } from '../canvas/results.ts';
import type { Simulation } from '../engine/api.ts';
import { distinctData } from '../engine/key-snapshot.ts';
import { CATCH_UP_MAX_MS, hasCut } from '../round/network.ts';
import type { NodeId } from '../sim/operation.ts';
import type { ReplicaView } from '../sim/protocol.ts';
import { hubsOf } from '../systems/common/hubs/layout.ts';
import { CHOICES, type Choice } from './design.ts';
import { featureOfKey, storeView, type Trip } from './trip.ts';

/** Every node has every key, so this many stand for all. */
const SAMPLE_NODES = 3;

type Data = ReplicaView['data'];

/** The nodes that vote in the CP store. */
export function votersOf({ header }: Simulation): readonly NodeId[] {
  const hubs = hubsOf(header.nodes, header.knobs);
  return hubs.length > 0 ? hubs : header.nodes;
}

export function hasMajority(simulation: Simulation, nodes: readonly NodeId[]): boolean {
  const voters = votersOf(simulation);
  return 2 * voters.filter((voter) => nodes.includes(voter)).length > voters.length;
}

function numberAt(data: Data, key: string): number | null {
  const [value] = lookUp(data, key)?.values ?? [];
  return typeof value === 'number' ? value : null;
}

/**
 * Reads the trip's keys as some running nodes hold them, preferring hubs, which get each write first. Prices, stock and
 * coins only fall, so the lowest value stands for all.
 */
export function copyAt(simulation: Simulation, nodes: readonly NodeId[], trip: Trip): Map<string, number> {
  const { world } = simulation;
  const running = nodes.filter((node) => isRunning(world, node));
  const voters = votersOf(simulation).filter((voter) => running.includes(voter));
  const candidates = voters.length > 0 ? voters : running;
  const stride = Math.ceil(candidates.length / SAMPLE_NODES);
  const views = candidates.filter((_, i) => i % stride === 0).map((node) => world.view(node));
  const copy = new Map<string, number>();
  for (const data of CHOICES.flatMap((choice) => tablesOf(views, choice))) {
    for (const key of unorderedKeysOf(data)) {
      const value = featureOfKey(key, trip) === null ? null : numberAt(data, key);
      if (value !== null) copy.set(key, Math.min(value, copy.get(key) ?? value));
    }
  }
  return copy;
}

function tablesOf(views: readonly ReplicaView[], choice: Choice): Data[] {
  return distinctData(views.map((view) => storeView(view, choice)));
}

/** What is left to happen after a heal: keys whose copies differ, and requests without an answer. */
export function shopCatchUpOf({ world, now }: Simulation, trip: Trip): CatchUp {
  const requests = world.operations.filter(({ key }) => featureOfKey(key, trip) !== null);
  const views = world.nodes.filter((node) => isRunning(world, node)).map((node) => world.view(node));
  const tables = { cp: tablesOf(views, 'cp'), ap: tablesOf(views, 'ap') };
  const differing = [...new Set(requests.map(({ key }) => key))].filter((key) => {
    const [first = {}, ...others] = tables[key.startsWith('cp') ? 'cp' : 'ap'];
    return others.some((data) => numberAt(data, key) !== numberAt(first, key));
  }).length;
  const waiting = requests.filter(({ returned }) => returned === null).length;
  if (differing + waiting === 0 && !hasCut(world)) return { differing, waiting, state: 'done' };
  const isOverdue = now - (world.wholeSince ?? now) >= CATCH_UP_MAX_MS;
  return { differing, waiting, state: isOverdue ? 'overdue' : 'running' };
}
