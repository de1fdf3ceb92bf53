import type { NodeId } from '#shared/sim/operation.ts';
import { clamp, type Point, type Segment } from '../base/geometry.ts';
import type { NodeView } from '../status/network-view.ts';
import type { Hall } from './card-layout.ts';

/* Seats in a half circle, as in a lecture hall. Lengths are in em, and angles run from 0 to π. */

export type Seat = Point & { readonly radius: number };

/** What a seat shows of its node. */
export type SeatedNode = Pick<NodeView, 'id' | 'state' | 'seat'>;

export type Seating = {
  readonly seats: ReadonlyMap<NodeId, Seat>;
  /** Between each two neighbouring parts. */
  readonly dividers: readonly Segment[];
};

type Sector = { readonly from: number; readonly to: number; readonly nodes: readonly NodeId[] };
/** The rows' distances from the port. */
type Band = { readonly inner: number; readonly outer: number };
type Row = { readonly distance: number; readonly margin: number; readonly room: number };

const SEAT_RADIUS_MAX = 1;
/** A small hall gets larger seats for its size, up to this radius. */
const READABLE_RADIUS = 0.64;
/** Between a seat and the edge of its card, or a partition. */
const CLEARANCE = 0.25;
const HUB_RADIUS_MAX = 0.7;
const NON_VOTER_SCALE = 0.66;
/** In radii of a seat: from one seat's centre to the next in its row, and to the next row. */
const PITCH = { seat: 2.2, row: 2.35 };
/** A part of a divided group gets at least this share of an equal part's angle. */
const SECTOR_SHARE_MIN = 0.45;

/** `parts`: its nodes, by the sides of a partition that divides it. */
type Group = { readonly parts: readonly (readonly NodeId[])[]; readonly hall: Hall };

/** Hubs take the inner rows. All other nodes are equally large, whatever the size of their group, unless they have no vote. */
export function seatGroups<T extends Group>(
  groups: readonly T[],
  hubs: readonly NodeId[],
  nonVoters: readonly NodeId[] = [],
  radiusMax = SEAT_RADIUS_MAX,
): (T & Seating)[] {
  const seatAll = (sizeMax: number): (T & Seating)[] =>
    groups.map((group) => ({ ...group, ...seatGroup(group, hubs, sizeMax) }));
  const sizes = seatAll(radiusMax).flatMap(({ seats }) =>
    [...seats].flatMap(([node, { radius }]) => (hubs.includes(node) ? [] : radius)),
  );
  const seated = seatAll(sizes.reduce((least, size) => Math.min(least, size), radiusMax));
  const resize = ([node, seat]: [NodeId, Seat]): [NodeId, Seat] => [
    node,
    nonVoters.includes(node) ? { ...seat, radius: NON_VOTER_SCALE * seat.radius } : seat,
  ];
  return seated.map((group) => ({ ...group, seats: new Map([...group.seats].map(resize)) }));
}

function seatGroup({ parts, hall }: Group, hubs: readonly NodeId[], sizeMax: number): Seating {
  const { radius } = hall;
  const sectors = sectorsOf(parts);
  const only = (isHub: boolean): Sector[] =>
    sectors.map((sector) => ({
      ...sector,
      nodes: sector.nodes.filter((node) => hubs.includes(node) === isHub),
    }));
  const seats =
    hubs.length === 0
      ? seatInBand(sectors, { inner: 0.3 * radius, outer: radius }, hall, sizeMax)
      : [
          ...seatInBand(only(true), { inner: 0.24 * radius, outer: 0.52 * radius }, hall, HUB_RADIUS_MAX),
          ...seatInBand(only(false), { inner: 0.56 * radius, outer: radius }, hall, sizeMax),
        ];
  return {
    seats: new Map(seats),
    dividers: sectors
      .slice(1)
      .map(({ from }) => [pointIn(hall, from, 0.15 * radius), pointIn(hall, from, radius)]),
  };
}

function sectorsOf(parts: readonly (readonly NodeId[])[]): Sector[] {
  const count = parts.reduce((sum, { length }) => sum + length, 0);
  const weights = parts.map(({ length }) => Math.max(length, (SECTOR_SHARE_MIN * count) / parts.length));
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  let end = 0;
  return parts.map((nodes, i) => {
    const from = end;
    end += (Math.PI * (weights[i] ?? 0)) / total;
    return { from, to: end, nodes };
  });
}

/** The largest equal seats that fit, in as few rows as possible, the outer one first. */
function seatInBand(sectors: readonly Sector[], band: Band, hall: Hall, sizeMax: number): [NodeId, Seat][] {
  const fits = (size: number): boolean =>
    sectors.every((sector) => roomIn(rowsFor(sector, band, size)) >= sector.nodes.length);
  const needsOneRow = (size: number): boolean =>
    sectors.every((sector) => rowsFor(sector, band, size).length <= 1);
  const sizeInRows = clamp(READABLE_RADIUS, hall.radius / 8.4, hall.radius / 6);
  // Nodes that fit one row may be larger than that.
  let size = Math.min(sizeMax, hall.radius / 4.6);
  if (size <= 0) return [];
  while (!fits(size) || (size > sizeInRows && !needsOneRow(size))) size *= 0.97;
  return sectors.flatMap((sector) => {
    const rows = rowsFor(sector, band, size);
    const waiting = [...sector.nodes];
    return rows.flatMap(({ distance, margin, room }, row) => {
      const seated = waiting.splice(0, Math.round((waiting.length * room) / roomIn(rows.slice(row))));
      const arc = sector.to - sector.from - 2 * margin;
      // A few nodes stay together, instead of sitting at the ends of their row.
      const step = Math.min(arc / Math.max(1, seated.length - 1), (2 * PITCH.seat * size) / distance);
      return seated.map((node, i): [NodeId, Seat] => {
        const angle = (sector.from + sector.to) / 2 + (i - (seated.length - 1) / 2) * step;
        return [node, { ...pointIn(hall, angle, distance), radius: size }];
      });
    });
  });
}

function rowsFor({ from, to, nodes }: Sector, { inner, outer }: Band, size: number): Row[] {
  const rows: Row[] = [];
  let distance = outer - size;
  for (; distance >= inner + size && roomIn(rows) < nodes.length; distance -= PITCH.row * size) {
    const margin = Math.asin(Math.min(1, (size + Math.min(CLEARANCE, 2 * size)) / distance));
    const arc = to - from - 2 * margin;
    const step = 2 * Math.asin(Math.min(1, (PITCH.seat * size) / 2 / distance));
    if (arc >= 0) rows.push({ distance, margin, room: Math.floor(arc / step) + 1 });
  }
  return rows;
}

function roomIn(rows: readonly Row[]): number {
  return rows.reduce((sum, { room }) => sum + room, 0);
}

/** Angles begin at the top, or on the left below a port. */
function pointIn({ port, facing, stretch = 1 }: Hall, angle: number, distance: number): Point {
  const [depth, along] = [stretch * distance * Math.sin(angle), -distance * Math.cos(angle)];
  if (facing === 'up') return { x: port.x + along, y: port.y + depth };
  return { x: port.x + (facing === 'right' ? -depth : depth), y: port.y + along };
}
