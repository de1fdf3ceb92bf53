import type { NodeId } from '#shared/sim/operation.ts';
import type { Seat } from './seats.ts';

/** The smallest seat whose number can be read. In em. */
const NUMBERED_RADIUS_MIN = 0.5;

export function isNumbered({ radius }: Seat): boolean {
  return radius >= NUMBERED_RADIUS_MIN;
}

/** `n12` is 12. Any other name keeps its first letters. */
export function shortNameOf(node: NodeId): string {
  return node.replace(/^n(?=\d+$)/, '').slice(0, 4);
}

/** In em of the picture. */
export function fontSizeFor(text: string, radius: number): number {
  return radius * (text.length > 2 ? 2.7 / text.length : 1.15);
}

export function crossPath({ x, y }: Seat, arm: number): string {
  return `M${x - arm} ${y - arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`;
}

type Dot = { readonly seat: Seat; readonly look: string };

/** One path for all dots that look alike, however many there are. Those that look `down` are crosses. */
export function dotPaths(dots: readonly Dot[]): { look: string; radius: number; path: string }[] {
  const paths = new Map<string, { look: string; radius: number; path: string }>();
  for (const { seat, look } of dots) {
    const key = `${look} ${seat.radius}`;
    const batch = paths.get(key) ?? { look, radius: seat.radius, path: '' };
    batch.path +=
      look === 'down' ? crossPath(seat, 0.7 * seat.radius) : `M${seat.x.toFixed(2)} ${seat.y.toFixed(2)}h0`;
    paths.set(key, batch);
  }
  return [...paths.values()];
}
