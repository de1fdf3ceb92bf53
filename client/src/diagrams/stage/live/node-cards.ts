import type { Simulation } from '#shared/engine/api.ts';
import { ROW_NODES_MAX } from '#shared/scene/row/plan.ts';
import { isCanvas } from '#shared/workloads/canvas.ts';

/** Whether a live cluster is small enough for the stage of a lesson. Any other gets a card for each group. */
export function hasNodeCards({ header, world }: Simulation): boolean {
  return world.nodes.length <= ROW_NODES_MAX && !isCanvas(header);
}
