import { between, pathUpTo, type Box, type Path, type Point } from '../../base/geometry.ts';
import type { Chain, Hop, HopKind, MessageSampler } from './message-sampler.ts';
import type { Places } from './places.ts';
import { routeOf } from './route.ts';

/* What is in motion at one moment, as plain data. Lengths are in em, and times in real milliseconds. */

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
  if (now >= endsAt) {
    const leavesMark = fate === 'stopped' && kind !== 'background';
    return leavesMark ? { is: 'stop', at: end, age: (now - endsAt) / ECHO_MS } : null;
  }
  const group = places.seats.get(origin)?.group ?? 0;
  const progress = (now - startsAt) / (endsAt - startsAt);
  return { is: 'message', kind, group, trail: pathUpTo(route, progress) };
}

/** A request lands in a copy that holds it, once its last message into that group has arrived. */
function landingsOf(chain: Chain, { layout, seats, findLanding }: Places, now: number): Sprite[] {
  const { request, origin, hops, startsAt } = chain;
  const sender = seats.get(origin);
  if (request === null || findLanding === undefined || sender === undefined) return [];
  return layout.cards.flatMap(({ copy }, group): Sprite[] => {
    const arrival = lastDeliveryInto(group, hops, seats);
    const startsAtSender = arrival === undefined || sender.group === group;
    const start = startsAtSender ? sender : seats.get(arrival.flight.to);
    const elapsed = now - (arrival?.endsAt ?? startsAt);
    const isOver = elapsed >= LANDING_MS + ECHO_MS;
    if (start?.group !== group || isOver) return [];
    const share = findLanding(group, request);
    return share === null ? [] : landingSprites(start, cellIn(copy, share), sender.group, elapsed);
  });
}

function lastDeliveryInto(group: number, hops: readonly Hop[], seats: Places['seats']): Hop | undefined {
  return hops.findLast(
    ({ kind, fate, flight }) =>
      kind === 'data' && fate === 'delivered' && seats.get(flight.to)?.group === group,
  );
}

function cellIn(copy: Box, share: Box): Box {
  return {
    x: copy.x + (share.x - 0.5) * copy.width,
    y: copy.y + (share.y - 0.5) * copy.height,
    width: share.width * copy.width,
    height: share.height * copy.height,
  };
}

/** The cell is covered until the data has flown into it, and then echoes. `elapsed` is negative before the flight. */
function landingSprites(start: Point, cell: Box, group: number, elapsed: number): Sprite[] {
  if (elapsed >= LANDING_MS) return [{ is: 'landing', group, cell, age: (elapsed - LANDING_MS) / ECHO_MS }];
  const cover: Sprite[] = cell.width >= COVERED_CELL_MIN ? [{ is: 'cover', cell }] : [];
  if (elapsed < 0) return cover;
  const trail = [start, between(start, cell, elapsed / LANDING_MS)];
  return [...cover, { is: 'message', kind: 'data', group, trail }];
}
