import type { NodeId, Operation } from '#shared/sim/operation.ts';
import {
  between,
  boxAt,
  heading,
  moved,
  pathUpTo,
  type Box,
  type Path,
  type Point,
} from '../../base/geometry.ts';
import { linkBetween, type MapView } from '../../map/model.ts';
import type { ClusterLayout } from '../layout.ts';
import type { Seat } from '../seats.ts';
import type { Chain, Hop, HopKind, MessageSampler } from './message-sampler.ts';

/* What is in motion at one moment, as plain data. Lengths are in em, and times in real milliseconds. */

/** Where a group's copy shows a request, in shares of the copy's size. Null while the copy does not hold it. */
export type LandingFinder = (group: number, request: Operation) => Box | null;

export type Places = {
  readonly layout: ClusterLayout;
  readonly seats: ReadonlyMap<NodeId, Seat & { readonly group: number }>;
  /** In a cluster with hubs, a node talks to its hub directly. */
  readonly hasHubs: boolean;
  readonly findLanding: LandingFinder | undefined;
  readonly map: MapView;
};

/** `group`: whose colour and shape it has. `trail` ends at the message. */
export type Sprite =
  | { readonly is: 'message'; readonly kind: HopKind; readonly group: number; readonly trail: Path }
  /** A message has been stopped here, or has landed in this cell. `age` runs from 0 to 1. */
  | { readonly is: 'stop'; readonly at: Point; readonly age: number }
  | { readonly is: 'landing'; readonly group: number; readonly cell: Box; readonly age: number }
  /** A cell stays blank until its slowed-down message has arrived. */
  | { readonly is: 'cover'; readonly cell: Box };

const LANDING_MS = 350;
const ECHO_MS = 450;
/** Nobody follows one stroke among cells smaller than this, so they are never held back. */
const COVERED_CELL_MIN = 0.9;
/** How far before a cable's mark a message stops. */
const STOP_DISTANCE = 0.75;
/** What a token, its echo and its caption need beyond their route. */
const MARGIN = { x: 2.5, y: 2.2 };

/** The part of the picture in which anything can move: the nodes, their ports, and copies in which requests land. */
export function motionArea({ layout: { cards, size }, seats, findLanding }: Places): Box {
  const corners = cards.flatMap(({ copy: { x, y, width, height } }) =>
    findLanding === undefined
      ? []
      : [-0.5, 0.5].map((side) => ({ x: x + side * width, y: y + side * height })),
  );
  const points = [...seats.values(), ...cards.map(({ hall }) => hall.port), ...corners];
  const extent = (axis: 'x' | 'y', length: number): [start: number, length: number] => {
    const values = points.map((point) => point[axis]);
    const start = Math.max(0, Math.min(length, ...values) - MARGIN[axis]);
    return [start, Math.min(length, Math.max(start, ...values) + MARGIN[axis]) - start];
  };
  const [[left, width], [top, height]] = [extent('x', size.width), extent('y', size.height)];
  return boxAt(left, top, width, height);
}

export function spritesAt(sampler: MessageSampler, places: Places, now: number): Sprite[] {
  return [
    ...sampler.chains.flatMap((chain) => landingsOf(chain, places, now)),
    ...sampler.hops.flatMap((hop) => spriteOf(hop, places, now) ?? []),
  ];
}

function spriteOf(hop: Hop, places: Places, now: number): Sprite | null {
  const { kind, fate, origin, startsAt, endsAt } = hop;
  if (now < startsAt || now >= endsAt + ECHO_MS) return null;
  const route = routeOf(hop, places);
  const end = route.at(-1);
  if (end === undefined) return null;
  if (now >= endsAt)
    return fate === 'stopped' && kind !== 'background'
      ? { is: 'stop', at: end, age: (now - endsAt) / ECHO_MS }
      : null;
  const group = places.seats.get(origin)?.group ?? 0;
  return { is: 'message', kind, group, trail: pathUpTo(route, (now - startsAt) / (endsAt - startsAt)) };
}

/** From its node through the ports to the other node, or as far as it got. */
export function routeOf({ flight, fate }: Hop, { layout, seats, hasHubs, map }: Places): Path {
  const [from, to] = [seats.get(flight.from), seats.get(flight.to)];
  const [exit, entry] = [from, to].map((seat) => layout.cards[seat?.group ?? -1]?.hall.port);
  if (from === undefined || to === undefined || exit === undefined || entry === undefined) return [];
  if (from.group === to.group) {
    const middle = hasHubs ? between(from, to, 0.5) : exit;
    return fate === 'stopped' ? [from, middle] : [from, middle, to];
  }
  const ends = [from.group, to.group];
  const cable = layout.cables.find(({ a, b }) => ends.includes(a) && ends.includes(b));
  // Five and more groups have their cables on the small map.
  if (cable === undefined) return fate === 'stopped' ? [from, exit] : [entry, to];
  if (fate !== 'stopped') return [from, exit, entry, to];
  // After a heal, a message still queues behind those that wait for a retry.
  const link = linkBetween(map, from.group, to.group);
  if (link?.state === 'up' && link.loss === 0) return [from, exit];
  return [from, exit, moved(cable.mark, heading(cable.mark, exit).ahead, STOP_DISTANCE)];
}

/** A request lands in a copy that holds it, once its last message into that group has arrived. */
function landingsOf(chain: Chain, { layout, seats, findLanding }: Places, now: number): Sprite[] {
  const { request, origin, hops, startsAt } = chain;
  const sender = seats.get(origin);
  if (request === null || findLanding === undefined || sender === undefined) return [];
  return layout.cards.flatMap(({ copy }, group): Sprite[] => {
    const arrival = hops.findLast(
      ({ kind, fate, flight }) =>
        kind === 'data' && fate === 'delivered' && seats.get(flight.to)?.group === group,
    );
    const start = arrival === undefined || sender.group === group ? sender : seats.get(arrival.flight.to);
    const elapsed = now - (arrival?.endsAt ?? startsAt);
    if (start?.group !== group || elapsed >= LANDING_MS + ECHO_MS) return [];
    const share = findLanding(group, request);
    if (share === null) return [];
    const cell = {
      x: copy.x + (share.x - 0.5) * copy.width,
      y: copy.y + (share.y - 0.5) * copy.height,
      width: share.width * copy.width,
      height: share.height * copy.height,
    };
    if (elapsed >= LANDING_MS)
      return [{ is: 'landing', group: sender.group, cell, age: (elapsed - LANDING_MS) / ECHO_MS }];
    const cover: Sprite[] = cell.width >= COVERED_CELL_MIN ? [{ is: 'cover', cell }] : [];
    if (elapsed < 0) return cover;
    const trail = [start, between(start, cell, elapsed / LANDING_MS)];
    return [...cover, { is: 'message', kind: 'data', group: sender.group, trail }];
  });
}
