import * as v from 'valibot';
import { isRunning } from '#shared/analysis/network/sides.ts';
import { keysOf, lookUp } from '#shared/base/table.ts';
import type { World } from '#shared/engine/api.ts';
import { distinctData } from '#shared/engine/key-snapshot.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { ReplicaView } from '#shared/sim/protocol.ts';

/** The nodes that were crashed or paused at a reveal. A result is that of the other nodes. Classroom files store it. */
export const DownNodes = v.strictObject({
  nodes: v.array(v.string()),
  /** How many strokes, or keys' latest values, only these nodes hold. */
  onlyThere: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
});
export type DownNodes = v.InferOutput<typeof DownNodes>;

export function runningNodesOf(world: World): NodeId[] {
  return world.nodes.filter((node) => isRunning(world, node));
}

/** Crashed or paused. */
export function downNodesOf(world: World): NodeId[] {
  return world.nodes.filter((node) => !isRunning(world, node));
}

/** What a node would have if it came back. */
export function storedViewOf(world: World, node: NodeId): ReplicaView {
  return world.node(node).up ? world.view(node) : world.diskView(node);
}

/** Counts the keys of which a node that is down has a later version than any running node. Undefined if all nodes run. */
export function downNodesWithLatestOf(world: World, keys: readonly string[]): DownNodes | undefined {
  const nodes = downNodesOf(world);
  if (nodes.length === 0) return undefined;
  const [latestDown, latestRunning] = [latestIn(world, nodes), latestIn(world, runningNodesOf(world))];
  return { nodes, onlyThere: keys.filter((key) => latestDown(key) > latestRunning(key)).length };
}

/** Returns a function that gives a key's highest revision or timestamp, in any store of these nodes. */
function latestIn(world: World, nodes: readonly NodeId[]): (key: string) => number {
  const views = nodes.map((node) => storedViewOf(world, node));
  const tables = distinctData(views.flatMap((view) => [view, ...storesIn(view)]));
  return (key) =>
    tables.reduce((latest, data) => {
      const copy = lookUp(data, key);
      return Math.max(latest, copy?.revision ?? copy?.timestamp ?? -Infinity);
    }, -Infinity);
}

function storesIn({ parts = {} }: ReplicaView): ReplicaView[] {
  return keysOf(parts).flatMap((name) => parts[name] ?? []);
}
