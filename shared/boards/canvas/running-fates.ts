import type { Fate } from '#shared/analysis/fates/model.ts';
import { lookUp } from '#shared/base/table.ts';
import type { Simulation, World } from '#shared/engine/api.ts';
import { distinctData } from '#shared/engine/key-snapshot.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { downNodesOf, runningNodesOf, storedViewOf, type DownNodes } from '../down-nodes.ts';
import { strokeRuleOf } from './stroke-rule.ts';
import type { Stroke } from './strokes.ts';

type Fated = Stroke & { readonly fate: Fate };

/**
 * A write's fate counts the disks of nodes that are down, but a round's result is that of the running nodes. This
 * corrects the fates that rest on a node that is down, and counts the strokes that only such nodes hold.
 */
export function judgeByRunningNodes(
  { world, plan }: Simulation,
  strokes: readonly Fated[],
): { readonly strokes: readonly Fated[]; readonly down?: DownNodes } {
  const nodes = downNodesOf(world);
  if (nodes.length === 0) return { strokes };
  const [onRunning, onDown] = [valuesOn(world, runningNodesOf(world)), valuesOn(world, nodes)];
  const keepsSiblings = strokeRuleOf(plan)?.heal === 'replaces-seen';
  const mergedKeys = new Set(world.operations.filter(({ kind }) => kind === 'merge').map(({ key }) => key));

  function fateOf({ operation: { key, value }, answer, fate }: Fated): Fate {
    if (fate !== 'kept' && fate !== 'conflicting') return fate;
    const held = onRunning(key);
    if (held.has(String(value))) return held.size === 1 ? 'kept' : fate;
    // Where versions are kept side by side, only a merge takes a cell from a painter.
    const hasLostCell = answer === 'yours' && held.size > 0 && (!keepsSiblings || mergedKeys.has(key));
    return hasLostCell ? 'lost' : 'unknown';
  }

  const onlyThere = strokes.filter(
    ({ operation: { key, value } }) => onDown(key).has(String(value)) && !onRunning(key).has(String(value)),
  ).length;
  return {
    strokes: strokes.map((stroke) => ({ ...stroke, fate: fateOf(stroke) })),
    down: { nodes, onlyThere },
  };
}

/** Returns a function that gives every value that these nodes hold under a key. */
function valuesOn(world: World, nodes: readonly NodeId[]): (key: string) => ReadonlySet<string> {
  const tables = distinctData(nodes.map((node) => storedViewOf(world, node)));
  return (key) => new Set(tables.flatMap((data) => lookUp(data, key)?.values ?? []).map(String));
}
