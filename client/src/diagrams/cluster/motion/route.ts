import { between, heading, moved, type Path } from '../../base/geometry.ts';
import { linkBetween } from '../../map/model.ts';
import type { Hop } from './message-sampler.ts';
import type { Places } from './places.ts';

/** How far before a cable's mark a message stops, in em. */
const STOP_DISTANCE = 0.75;

/** From its node through the ports to the other node, or as far as it got. */
export function routeOf({ flight, fate }: Hop, { layout, seats, hasHubs, map }: Places): Path {
  const from = seats.get(flight.from);
  const to = seats.get(flight.to);
  if (from === undefined || to === undefined) return [];
  const exit = layout.cards[from.group]?.hall.port;
  const entry = layout.cards[to.group]?.hall.port;
  if (exit === undefined || entry === undefined) return [];

  const isStopped = fate === 'stopped';
  if (from.group === to.group) {
    const middle = hasHubs ? between(from, to, 0.5) : exit;
    return isStopped ? [from, middle] : [from, middle, to];
  }
  const ends = [from.group, to.group];
  const cable = layout.cables.find(({ a, b }) => ends.includes(a) && ends.includes(b));
  // Five and more groups have their cables on the small map.
  if (cable === undefined) return isStopped ? [from, exit] : [entry, to];
  if (!isStopped) return [from, exit, entry, to];

  // After a heal, a message still queues behind those that wait for a retry.
  const link = linkBetween(map, from.group, to.group);
  const isQueuedOnOpenLink = link?.state === 'up' && link.loss === 0;
  if (isQueuedOnOpenLink) return [from, exit];
  const beforeMark = moved(cable.mark, heading(cable.mark, exit).ahead, STOP_DISTANCE);
  return [from, exit, beforeMark];
}
