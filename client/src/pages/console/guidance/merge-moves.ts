import { valuesAt } from '../../../../../shared/analysis/narrative/data.ts';
import { goneSince } from '../../../../../shared/analysis/narrative/partition.ts';
import type { Value } from '../../../../../shared/sim/operation.ts';
import { isMergeable } from '../../../../../shared/teaching/merge/conflict.ts';
import { candidatesOf } from '../../../../../shared/teaching/merge/request.ts';
import type { ClusterConsole } from '../state/cluster-console.svelte.ts';

type Subject = { readonly key: string; readonly lost?: Value[] };

/** The key that the class could merge, now that a partition has healed. */
export function mergeableKey({ live: { simulation, situation }, classroom }: ClusterConsole): string | null {
  if (simulation === null || situation === null || classroom.lesson !== null) return null;
  if ((simulation.world.wholeSince ?? 0) === 0) return null;
  return situation.conflictingKeys.find((key) => isMergeable(simulation, key)) ?? null;
}

/** The confirmed values that the system discarded in the last heal, if any. */
export function discardedValues({
  live: { simulation },
  narrative,
  classroom,
}: ClusterConsole): Subject | null {
  const { partition, lines } = narrative.current;
  if (simulation === null || classroom.lesson !== null || lines.at(-1)?.phase !== 'healed') return null;
  if (partition === null || partition.key === null || partition.convergedAt === null) return null;
  const lost = goneSince(simulation, partition, valuesAt(simulation, partition.key, simulation.world.nodes));
  return lost.length === 0 ? null : { key: partition.key, lost: candidatesOf(lost) };
}

/** Puts a merge, or a loss, on the wall. */
export function startMerge({ classroom, rewinder, recording }: ClusterConsole, subject: Subject): void {
  rewinder.show(null);
  void classroom.cues.merge({ kind: 'start-merge', cluster: recording, ...subject });
}

export function endMerge(
  { classroom: { merge, cues }, rewinder }: ClusterConsole,
  write: 'class' | 'own' | 'nothing',
): void {
  if (merge === null || cues.isPending('merge')) return;
  rewinder.show(null);
  void cues.merge({ kind: 'end-merge', merge: merge.number, write });
}
