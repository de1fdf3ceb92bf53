import type { LiveCluster } from '../../live/live-cluster.svelte.ts';
import { wallWords as words } from './words.ts';

/** Says whose decisions a cluster's time is paused for; null while it is not. */
export function pauseOf({
  simulation,
  now,
  entries,
}: Pick<LiveCluster, 'simulation' | 'now' | 'entries'>): string | null {
  // The simulation is mutated in place, and a choice adds an entry without advancing time.
  void entries;
  if (simulation === null) return null;
  const awaited = simulation.world.nodes.flatMap((node) => {
    const [open, seat] = [simulation.world.decision?.(node), simulation.class.seats[node]];
    return open?.chosen === null && seat?.by === 'student' && seat.is === 'here'
      ? [{ node, due: open.due }]
      : [];
  });
  // The server stops just before the rule would decide.
  return awaited.some(({ due }) => due - 1 <= now) ? words.deciding(awaited.map(({ node }) => node)) : null;
}
