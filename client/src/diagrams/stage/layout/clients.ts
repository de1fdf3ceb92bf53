import type { NodeId } from '#shared/sim/operation.ts';
import type { Trail } from '../elements.ts';
import { distance, fitInto, heading, meets, moved, reach, type Box, type Size } from '../../base/geometry.ts';

/* Where a client may stand, and what speaks against each place. */

/** From a card to a client: without an arrow, with a plain one, and with labelled messages. */
const GAP = { none: 0.3, request: 2, messages: 5 };
const DIRECTIONS = 24;

/**
 * The node beside which a client stands, and how far away. That is its own node, unless it talks only to others and one
 * of them is on the same side. `sent`: the arrows that leave the client.
 */
export function anchorOf(
  node: NodeId,
  sent: readonly Trail[],
  sides: readonly (readonly NodeId[])[],
): { anchor: NodeId; gap: number } {
  if (sent.length === 0) return { anchor: node, gap: GAP.none };
  const side = sides.find((nodes) => nodes.includes(node)) ?? [];
  const peer = sent.some(({ to }) => to === node) ? undefined : sent.findLast(({ to }) => side.includes(to));
  return peer === undefined ? { anchor: node, gap: GAP.request } : { anchor: peer.to, gap: GAP.messages };
}

export function placesAround(card: Box, size: Size, gap: number, ground: Box): Box[] {
  return [gap, gap * 0.72, gap + 2, gap + 4].flatMap((away) =>
    Array.from({ length: DIRECTIONS }, (_, i) => {
      const angle = (2 * Math.PI * i) / DIRECTIONS;
      const ahead = { x: Math.cos(angle), y: Math.sin(angle) };
      const length = reach(card, card, ahead) + away + reach({ ...card, ...size }, card, ahead);
      return fitInto(ground, moved(card, ahead, length), size);
    }),
  );
}

export function gapCost(card: Box, client: Box, wanted: number): number {
  const { ahead } = heading(card, client);
  const gap = distance(card, client) - reach(card, card, ahead) - reach(client, client, ahead);
  return 25 * Math.max(0, wanted * 0.7 - gap) + 0.7 * Math.abs(gap - wanted);
}

/** The best arrow is level or upright, and passes under nothing. */
export function arrowCost(card: Box, client: Box, obstacles: readonly Box[]): number {
  const { ahead } = heading(card, client);
  const isBlocked = obstacles.some((other) => other !== card && meets(other, [card, client]));
  return Math.abs(ahead.x * ahead.y) + 8 * Number(isBlocked);
}
