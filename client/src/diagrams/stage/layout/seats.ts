import type { NodeId } from '#shared/sim/operation.ts';
import type { Box } from '../../base/geometry.ts';
import { DISC } from './placement.ts';

/** A crowd's nodes as a grid of equal discs, which fills a box as well as it can. */
export function seatsOf(nodes: readonly NodeId[], hall: Box): [NodeId, Box][] {
  const wanted = Math.max(1, Math.round(Math.sqrt((nodes.length * hall.height) / hall.width)));
  const perLine = Math.ceil(nodes.length / wanted);
  const lines = Math.ceil(nodes.length / perLine);
  const [across, down] = [Math.min(2 * DISC, hall.width / perLine), hall.height / lines];
  const diameter = Math.min(DISC, 0.8 * across, 0.8 * down);
  return nodes.map((node, i) => [
    node,
    {
      x: hall.x + across * ((i % perLine) - (perLine - 1) / 2),
      y: hall.y + down * (Math.floor(i / perLine) - (lines - 1) / 2),
      width: diameter,
      height: diameter,
    },
  ]);
}
