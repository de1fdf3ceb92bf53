import { isPartitioned } from '#shared/analysis/network/cuts.ts';
import { isRunning } from '#shared/analysis/network/sides.ts';
import { lookUp } from '#shared/base/table.ts';
import type { CatchUp } from '../canvas/results.ts';
import type { Simulation } from '#shared/engine/api.ts';
import { distinctData } from '#shared/engine/key-snapshot.ts';
import { CATCH_UP_MAX_MS } from '#shared/round/network.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { ReplicaView } from '#shared/sim/protocol.ts';
import { hubsOf } from '#shared/systems/common/hubs/layout.ts';
import type { Choice } from './design.ts';
import { featureOfKey, storeView, type Trip } from './trip.ts';

type Data = ReplicaView['data'];

/** Whether these nodes include most of those that vote in the CP store. */
export function hasMajority({ header }: Simulation, nodes: readonly NodeId[]): boolean {
  const hubs = hubsOf(header.nodes, header.knobs);
  const voters = hubs.length > 0 ? hubs : header.nodes;
  return 2 * voters.filter((voter) => nodes.includes(voter)).length > voters.length;
}

function choiceOf(key: string): Choice {
  return key.startsWith('cp') ? 'cp' : 'ap';
}

function numberAt(data: Data, key: string): number | null {
  const [value] = lookUp(data, key)?.values ?? [];
  return typeof value === 'number' ? value : null;
}

/** The node whose copy stands for all of these. Hubs get each write first, and come first in node order. */
export function witnessAmong({ world }: Simulation, nodes: readonly NodeId[]): NodeId | null {
  return nodes.find((node) => isRunning(world, node)) ?? null;
}

/** Reads keys from one node's copy. Null for a key that nobody has written. */
export type Copy = (key: string) => number | null;

export function copyAt({ world }: Simulation, node: NodeId | null): Copy {
  if (node === null) return () => null;
  const view = world.view(node);
  const tables = { cp: storeView(view, 'cp').data, ap: storeView(view, 'ap').data };
  return (key) => numberAt(tables[choiceOf(key)], key);
}

function tablesOf(views: readonly ReplicaView[], choice: Choice): Data[] {
  return distinctData(views.map((view) => storeView(view, choice)));
}

/** What is left to happen after a heal: keys whose copies differ, and requests that a running node has yet to answer. */
export function shopCatchUpOf({ world, now }: Simulation, trip: Trip): CatchUp {
  const requests = world.operations.filter(({ key }) => featureOfKey(key, trip) !== null);
  const views = world.nodes.filter((node) => isRunning(world, node)).map((node) => world.view(node));
  const tables = { cp: tablesOf(views, 'cp'), ap: tablesOf(views, 'ap') };
  const differing = [...new Set(requests.map(({ key }) => key))].filter((key) => {
    const [first = {}, ...others] = tables[choiceOf(key)];
    return others.some((data) => numberAt(data, key) !== numberAt(first, key));
  }).length;
  const waiting = requests.filter(({ returned, node }) => returned === null && isRunning(world, node)).length;
  if (differing + waiting === 0 && !isPartitioned(world)) return { differing, waiting, state: 'done' };
  const isOverdue = now - (world.wholeSince ?? now) >= CATCH_UP_MAX_MS;
  return { differing, waiting, state: isOverdue ? 'overdue' : 'running' };
}
