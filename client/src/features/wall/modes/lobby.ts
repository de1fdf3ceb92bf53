import type { ClassroomState } from '../../../live/classroom.svelte.ts';
import type { LiveCluster } from '../../../live/live-cluster.svelte.ts';

/** Until an activity has started, the wall is there for joining. This is known before its mode has loaded. */
export function hasActivityStarted(
  { summary, canvas, round }: ClassroomState,
  { simulation }: LiveCluster,
): boolean {
  if (canvas !== null) return canvas.phase !== 'lobby';
  if (round !== null && round.setup !== null) return round.phase !== 'lobby';
  const isElsewhere = summary?.clusters.some(({ summary }) => {
    const { ok, fail, info } = summary?.writes ?? { ok: 0, fail: 0, info: 0 };
    return ok + fail + info > 0 || (summary?.sides.length ?? 1) > 1;
  });
  if (isElsewhere === true || (summary?.act ?? 1) > 1) return true;
  if (simulation === null) return false;
  const { world, header } = simulation;
  return (
    world.operations.length > 0 ||
    world.faults.length > 0 ||
    header.nodes.some((node) => !world.node(node).up || world.node(node).paused)
  );
}
