import type { SceneLink } from '#shared/scene/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { isAcknowledgement, type Elements } from '../elements.ts';
import type { Layout } from './arrange.ts';
import { bordersOf, type Border } from './borders.ts';
import {
  between,
  centreOf,
  cheapest,
  distance,
  fitInto,
  grown,
  overlap,
  pointAt,
  type Box,
  type Path,
  type Point,
  type Size,
} from '../../base/geometry.ts';
import { marginsOf, positionsOf, REGION_GAP, split, type Positions } from './positions.ts';
import { routeBetween, stopOn } from './routes.ts';

/** The width that a client needs, if it has two lines and if it has one. */
const CLIENT_WIDTH = { tall: 9, flat: 14 };
const PADDING = 0.3;
const NO_SIZE: Size = { width: 0, height: 0 };

type Client = Elements['clients'][number];
type Room = Box & { readonly zoom: number };

export type CrowdLayout = Layout & {
  /** The space reserved for a label. One that needs more is scaled down by `zoom`. */
  readonly rooms?: ReadonlyMap<string, Room>;
  /** Equal while nodes and borders are in the same places. */
  readonly signature?: string;
  /** Of the whole stage. */
  readonly size?: Size;
};

/**
 * The layout for discs and dots. Each region has a strip for its values above its nodes and one for its clients below
 * them, so no label covers a node. Clients keep their places from `previous`, and the summary's room does not shrink.
 */
export function arrangeCrowd(
  elements: Elements,
  sizes: ReadonlyMap<string, Size>,
  size: Size,
  previous: CrowdLayout | null = null,
): CrowdLayout {
  const held = previous?.size === size ? previous.floor : size.height;
  const floor = Math.min(held, size.height - (sizes.get('#summary')?.height ?? 0));
  const networks = elements.networks.map(({ sides, links }) => [
    sides.map((side) => [...side].sort()),
    links,
  ]);
  const signature = JSON.stringify([size.width, floor, elements.regions, networks]);
  const known = previous?.signature === signature ? previous : null;
  const positions: Positions = known ?? positionsOf(elements.regions, { ...size, height: floor }, false);
  const borders = known?.borders ?? elements.networks.map((network) => bordersOf(network, positions));
  const { diameter, nodes, bounds } = positions;
  const grounds = positions.tiles.map((tile) => groundOf(tile, bounds));
  const boxes = new Map<string, Box>(
    [...nodes].map(([node, { x, y }]) => [node, { x, y, width: diameter, height: diameter }]),
  );
  const rooms = new Map<string, Room>();
  /** Other labels keep out of the strips even while those are empty, so that they never have to give way. */
  const reserved: Box[] = [];
  const sizeOf = (key: string): Size => sizes.get(key) ?? NO_SIZE;
  const put = (key: string, room: Box): void => {
    const { width, height } = sizeOf(key);
    const zoom = Math.min(1, room.width / width, room.height / height);
    rooms.set(key, { ...room, zoom });
    boxes.set(key, { x: room.x, y: room.y, width: width * zoom, height: height * zoom });
  };
  const putIfClear = (key: string, options: readonly Box[]): boolean => {
    const taken = [...boxes.values(), ...reserved];
    const box = options.find((option) => taken.every((other) => overlap(option, other) < 0.05));
    if (box !== undefined) boxes.set(key, box);
    return box !== undefined;
  };

  for (const [region, ground] of grounds.entries()) {
    const isHere = (node: NodeId | undefined): boolean => nodes.get(node ?? '')?.region === region;
    const title = `#title ${region}`;
    const strips = stripsOf(
      ground,
      marginsOf(positions.tiles[region] ?? ground),
      sizeOf(title),
      ground.x > bounds.x + 1,
    );
    reserved.push(strips.values, strips.clients);
    if (sizes.has(title)) boxes.set(title, strips.title);

    const placeOf = (side: Elements['sides'][number]): number =>
      centreOf(side.nodes.flatMap((node) => nodes.get(node) ?? [])).x;
    const sides = elements.sides
      .filter((side) => isHere(side.nodes[0]))
      .sort((a, b) => placeOf(a) - placeOf(b));
    const shares = split(
      strips.values,
      sides.map(() => 1),
    );
    for (const [i, { key }] of sides.entries()) put(key, shares[i] ?? strips.values);

    const needed = strips.clients.height > 2 ? CLIENT_WIDTH.tall : CLIENT_WIDTH.flat;
    const free = split(strips.clients, Array<number>(Math.max(1, Math.floor(ground.width / needed))).fill(1));
    const [latest, ...others] = elements.clients
      .filter(({ node }) => isHere(node))
      .sort((a, b) => sentAt(b) - sentAt(a));
    const clients = [latest ?? [], others.filter(hasAnomaly), others.filter((client) => !hasAnomaly(client))]
      .flat()
      .slice(0, strips.clients.height > 0 ? free.length : 0)
      .sort((a, b) => Number(previous?.rooms?.has(b.key)) - Number(previous?.rooms?.has(a.key)));
    for (const { key, node } of clients) {
      const wanted = previous?.rooms?.get(key) ?? nodes.get(node) ?? ground;
      const slot = cheapest(free, (option) => distance(option, wanted));
      free.splice(free.indexOf(slot), 1);
      put(key, { ...slot, width: slot.width - PADDING });
    }
  }

  for (const { key, link } of elements.linkLabels)
    putIfClear(key, linkLabelSpots(link, borders.at(-1) ?? [], bounds, sizeOf(key)));
  const routes = routesOf(elements, boxes, borders, bounds);
  const named = new Set<string>();
  for (const { key, labels, isStopped } of elements.trails.filter((trail) => !isAcknowledgement(trail))) {
    const route = routes.get(key);
    for (const label of labels) {
      if (route === undefined || named.has(label.family)) continue;
      const spots = [0.5, 0.35, 0.65].map((share) =>
        pointAt(route.path, share * (isStopped ? route.stop : 1)),
      );
      if (
        putIfClear(
          label.key,
          spots.map((spot) => ({ ...spot, ...sizeOf(label.key) })),
        )
      )
        named.add(label.family);
    }
  }
  const regionNames = elements.regions.map(({ name }) => name);
  return {
    ...positions,
    scale: 1,
    floor,
    regionNames,
    grounds,
    borders,
    boxes,
    routes,
    rooms,
    signature,
    size,
  };
}

const sentAt = ({ requests }: Client): number => requests[0]?.timing?.sentAt ?? 0;
const hasAnomaly = ({ requests }: Client): boolean => requests.some(({ anomaly }) => anomaly !== null);

/** Places for a link's label, the best first. Messages stop in the middle of a partition, so its label goes to an end. */
export function linkLabelSpots(link: SceneLink, borders: readonly Border[], bounds: Box, size: Size): Box[] {
  const border = borders.find((other) => other.link.from === link.from && other.link.to === link.to);
  const spots = [0.5, 0.76, 0.24, 1, 0].flatMap((share) =>
    (border?.segments ?? []).map((ends) => between(...ends, share)),
  );
  const costOf = (spot: Point): number => (spot.y - spot.x) / 100 - distance(spot, bounds);
  if (!link.isSlow) spots.sort((a, b) => costOf(a) - costOf(b));
  return spots.map((spot) => fitInto(bounds, spot, size));
}

/** A tile without its half of the gaps to its neighbours. */
function groundOf(tile: Box, bounds: Box): Box {
  const inner = grown(tile, -REGION_GAP / 2);
  const span = (axis: 'x' | 'y', length: 'width' | 'height'): [number, number] => {
    const [from, to] = [inner[axis] - inner[length] / 2, inner[axis] + inner[length] / 2];
    const [start, end] = [
      from < REGION_GAP ? 0 : from,
      to > bounds[length] - REGION_GAP ? bounds[length] : to,
    ];
    return [(start + end) / 2, end - start];
  };
  const [[x, width], [y, height]] = [span('x', 'width'), span('y', 'height')];
  return { x, y, width, height };
}

function stripsOf(
  ground: Box,
  { top, bottom, isTitleAbove }: ReturnType<typeof marginsOf>,
  title: Size,
  isRight: boolean,
): Record<'title' | 'values' | 'clients', Box> {
  const inner = grown(ground, -PADDING);
  const outward = isRight ? 1 : -1;
  const [beside, above] = isTitleAbove ? [0, title.height] : [title.width, 0];
  // Where there is room to spare, the values are centred over the nodes.
  const isCentred = inner.width > 7 * beside;
  return {
    title: fitInto(inner, { x: outward * Infinity, y: -Infinity }, title),
    values: fitInto(
      inner,
      { x: isCentred ? inner.x : -outward * Infinity, y: inner.y - inner.height / 2 + (top + above) / 2 },
      { width: inner.width - (isCentred ? 2 : 1) * beside, height: top - above },
    ),
    clients: fitInto(inner, { x: inner.x, y: Infinity }, { width: inner.width, height: bottom }),
  };
}

function routesOf(
  { trails }: Elements,
  boxes: ReadonlyMap<string, Box>,
  borders: readonly (readonly Border[])[],
  bounds: Box,
): Map<string, { path: Path; stop: number }> {
  return new Map(
    trails.flatMap(({ key, from, to, lane }) => {
      const [start, end] = [boxes.get(from), boxes.get(to)];
      if (start === undefined || end === undefined) return [];
      const path = routeBetween(start, end, lane * 0.6, [], grown(bounds, 1));
      return [[key, { path, stop: stopOn(path, borders) }] as const];
    }),
  );
}
