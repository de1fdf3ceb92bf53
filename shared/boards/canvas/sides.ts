import { keysOf } from '../../base/table.ts';
import type { Simulation } from '../../engine/api.ts';
import type { Stroke } from './strokes.ts';

/** Whether the strokes were painted during a cut between their groups. A write's snapshot names the first node on its side. */
export function wasCutBetweenGroups(
  { world, writeSnapshots = [] }: Simulation,
  strokes: readonly Stroke[],
): boolean {
  const groupOf = new Map(strokes.map(({ operation, group }) => [operation, group]));
  const firstNodes = new Map(
    [...new Set(groupOf.values())].map((group) => {
      const members = new Set(world.groups[group]);
      return [group, world.nodes.find((node) => members.has(node))];
    }),
  );
  const matches = writeSnapshots.flatMap(({ position, side }) => {
    const operation = world.operations[position];
    const group = operation && groupOf.get(operation);
    return group === undefined || side === null ? [] : [firstNodes.get(group) === side.first];
  });
  // The first group's node is also the first of a side that includes other groups, unless those show otherwise.
  const isEveryGroupSeen = firstNodes.size >= keysOf(world.groups).length || keysOf(world.groups).length <= 2;
  return matches.length > 0 && matches.every(Boolean) && isEveryGroupSeen;
}
