import type { PaintingGroup } from '../../../shared/canvas/sizing.ts';
import type { Cluster } from '../../clusters/cluster.ts';
import { groupsOf } from '../../clusters/seats/seating.ts';
import type { Roster } from '../state/roster.ts';

/** Counts each group's painters: its students, and a bot at every node that has none. */
export function paintingGroups(cluster: Cluster, roster: Roster, hasBots: boolean): PaintingGroup[] {
  const students = new Map<string | undefined, number>();
  for (const person of roster.at(cluster.id)) {
    const node = roster.placeOf(person)?.node;
    students.set(node, (students.get(node) ?? 0) + 1);
  }
  const painters = new Map<string | null, number>();
  for (const [node, group] of groupsOf(cluster.sequencer.simulation))
    painters.set(group, (painters.get(group) ?? 0) + (students.get(node) ?? (hasBots ? 1 : 0)));
  return [...painters].map(([group, count]) => ({ group, painters: count }));
}
