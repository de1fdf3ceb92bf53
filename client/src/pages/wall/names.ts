import { currentEngine } from '../../../../shared/engine/engines.ts';
import type { ActClusterSummary } from '../../../../shared/wire/classroom.ts';
import { shortTitle } from '../../text/format.ts';
import { wallWords as words } from './words.ts';

/** A system as people call it; its id where this page does not know it. */
export function systemName(id: string): string {
  const title = currentEngine.systems.find((system) => system.id === id)?.title;
  if (title === undefined) return id;
  // Who chooses a system wants to know that it is a textbook's; on the wall that takes half a line.
  return shortTitle(title).replace(/^Textbook: (.)/, (_, first: string) => first.toUpperCase());
}

/** What tells each of these clusters from the others: its system, or where that is not enough its number. */
export function clusterNames(clusters: readonly ActClusterSummary[]): readonly string[] {
  const systems = clusters.map(({ system }) => systemName(system));
  const isEnough = new Set(systems).size === clusters.length;
  return isEnough ? systems : clusters.map((_cluster, index) => words.cluster(index + 1));
}
