import type { Simulation } from '#shared/engine/api.ts';
import { isCanvas } from '#shared/workloads/canvas.ts';
import { detailOf } from '../layout/positions.ts';

/** Whether a live cluster is small enough for the stage of a lesson. Any other gets a card for each group. */
export function hasNodeCards({ header, world }: Simulation): boolean {
  return detailOf(world.nodes.length) === 'card' && !isCanvas(header);
}
