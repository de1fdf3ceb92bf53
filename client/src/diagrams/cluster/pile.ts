import type { Point } from '../base/geometry.ts';
import type { Hall } from './card-layout.ts';

const PITCH = 0.5;
/** A wedge that points at the port: each token's row, and its place across the row. */
const WEDGE = [0, 1, 2, 3].flatMap((row) =>
  Array.from({ length: row + 1 }, (_, i) => [row, i - row / 2] as const),
);

/** Where the messages that wait at a port lie. Each further token stands for twice as many. */
export function pileAt({ port, facing, radius }: Hall, queued: number): Point[] {
  // In a small hall, the last row would reach the nodes.
  const room = radius < 6 ? 3 : WEDGE.length;
  return WEDGE.slice(0, Math.min(room, Math.ceil(Math.log2(queued + 1)))).map(([row, across]) => {
    const [depth, along] = [0.9 * PITCH * (row + 0.5), PITCH * across];
    if (facing === 'up') return { x: port.x + along, y: port.y + depth };
    return { x: port.x + (facing === 'right' ? -depth : depth), y: port.y + along };
  });
}
