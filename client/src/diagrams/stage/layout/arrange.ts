import type { NodeId } from '#shared/sim/operation.ts';
import { nodesAtEnds, type Elements, type Trail } from '../elements.ts';
import { lengthOf } from '../motion/frame.ts';
import { bordersOf, coversCut, cutsAround, cutsOf, isOnSideOf, type Border } from './borders.ts';
import { anchorOf, arrowCost, gapCost, placesAround } from './clients.ts';
import {
  between,
  centreOf,
  cheapest,
  contains,
  distance,
  fitInto,
  grown,
  heading,
  moved,
  overlap,
  pathUpTo,
  pointAt,
  reach,
  type Box,
  type Path,
  type Point,
  type Segment,
  type Size,
} from '../../base/geometry.ts';
import { positionsOf, REGION_GAP, scaledPositions, type Positions } from './positions.ts';
import { routeBetween, stopOn } from './routes.ts';

/** Text shrinks in these steps until nothing overlaps. */
const SCALES = [1, 0.92, 0.84, 0.76, 0.68, 0.6, 0.5, 0.4];
/** A slide takes the first of these at which everything has room. */
const ENLARGEMENTS = [1.6, 1.5, 1.4, 1.3, 1.2, 1.1];
/** The least length of an arrow in an enlarged picture: from a client, and between nodes. */
const ARROW_MIN = { request: 0.9, message: 1.6 };
/** Overlaps smaller than this, in square em, touch only padding. */
const OVERLAP_MIN = 0.25;
/** The diameter of the mark where a message has stopped. */
const STOP_MARK = 1.3;
/** More than covering a card costs: a client beyond a partition would make the picture false. */
const WRONG_SIDE_COST = 1000;
const NO_SIZE: Size = { width: 0, height: 0 };

/** Where everything on the stage is, in em of its text, which is `scale` times the size of the surrounding text. */
export type Layout = Positions & {
  readonly scale: number;
  /** Where the regions end and the summary begins. */
  readonly floor: number;
  /** The group of each region; null for nodes without one. */
  readonly regionNames: readonly (string | null)[];
  /** The coloured area of each region. */
  readonly grounds: readonly Box[];
  /** By the keys of `Elements`. A message's label is left out if there is no room and a sibling has the same. */
  readonly boxes: ReadonlyMap<string, Box>;
  /** For each network of the elements. */
  readonly borders: readonly (readonly Border[])[];
  /** By trail. `stop`: the share of the way after which a message meets the partition. */
  readonly routes: ReadonlyMap<string, { readonly path: Path; readonly stop: number }>;
};

/** `sizes`: of everything that has text, by the keys of `Elements`. `size` is in em of the surrounding text. */
export function arrange(elements: Elements, sizes: ReadonlyMap<string, Size>, size: Size): Layout {
  const attempt = (scale: number): Arrangement =>
    new Arrangement(elements, sizes, { width: size.width / scale, height: size.height / scale }, scale);
  let arrangement = attempt(1);
  for (const scale of SCALES.slice(1)) if (arrangement.isCrowded) arrangement = attempt(scale);
  return arrangement.layout;
}

/** Like `arrange`, but the drawing grows to fill the stage. */
export function arrangeEnlarged(elements: Elements, sizes: ReadonlyMap<string, Size>, size: Size): Layout {
  for (const scale of sizes.size === 0 ? [] : ENLARGEMENTS) {
    const room = { width: size.width / scale, height: size.height / scale };
    const arrangement = new Arrangement(elements, sizes, room, scale);
    if (arrangement.isRoomy) return arrangement.layout;
  }
  return arrange(elements, sizes, size);
}

/** Places one thing after the other, the most important first, each where it is least in the way. */
class Arrangement {
  readonly layout: Layout;
  isCrowded = false;
  readonly #elements: Elements;
  readonly #sizes: ReadonlyMap<string, Size>;
  readonly #positions: Positions;
  /** The stage without the summary below it. */
  readonly #bounds: Box;
  /** The partitions of the whole sequence. */
  readonly #cuts: readonly Segment[];
  readonly #boxes = new Map<string, Box>();
  readonly #routes = new Map<string, { path: Path; stop: number }>();
  /** Boxes that nothing may cover. */
  readonly #solids: Box[] = [];
  /** Points that are better left uncovered, with what it costs to cover one. */
  #lines: (Point & { readonly cost: number })[] = [];

  constructor(elements: Elements, sizes: ReadonlyMap<string, Size>, size: Size, scale: number) {
    this.#elements = elements;
    this.#sizes = sizes;
    // Enlarging moves no node, and leaves the summary at the size of the surrounding text.
    const growth = Math.max(1, scale);
    const unenlarged = positionsOf(
      elements.regions,
      { width: size.width * growth, height: size.height * growth },
      true,
    );
    const positions = scaledPositions(unenlarged, 1 / growth);
    this.#positions = positions;
    const footer = (sizes.get('#summary')?.height ?? 0) / growth;
    this.#bounds = { ...positions.bounds, y: (size.height - footer) / 2, height: size.height - footer };
    const borders = elements.networks.map((network) => bordersOf(network, positions));
    this.#cuts = cutsOf(borders.flat());
    const grounds = positions.tiles.map((tile) => this.#groundOf(tile, REGION_GAP / growth));
    this.layout = {
      ...positions,
      scale,
      floor: this.#bounds.height,
      regionNames: elements.regions.map(({ name }) => name),
      grounds,
      borders,
      boxes: this.#boxes,
      routes: this.#routes,
    };

    for (const [node, point] of positions.nodes) this.#placeNode(node, point);
    const fixed = this.#fixedLines(borders.flat());
    const messages = elements.trails.filter(({ from, to }) => this.#boxes.has(from) && this.#boxes.has(to));
    // The clients avoid the routes that the messages would like, and then the routes avoid the clients.
    this.#lines = [...fixed];
    for (const trail of messages) this.#route(trail);
    for (const { key, node } of elements.clients) this.#placeClient(key, node);
    this.#lines = [...fixed];
    for (const trail of elements.trails) this.#route(trail);
    for (const { key, nodes } of elements.sides) this.#placeSideLabel(key, nodes);
    for (const { key, link } of elements.linkLabels)
      this.#placeLinkLabel(
        key,
        borders.at(-1)?.find((border) => border.link === link),
      );
    for (const [region, ground] of grounds.entries()) this.#placeTitle(`#title ${region}`, ground);
    for (const { key, nodes } of elements.sets) this.#placeSetLabel(key, nodes);
    for (const { key, isStopped, isFaded } of elements.trails) {
      const route = isStopped && isFaded !== true ? this.#routes.get(key) : undefined;
      if (route !== undefined)
        this.#solids.push({ ...pointAt(route.path, route.stop), width: STOP_MARK, height: STOP_MARK });
    }
    this.#placeMessageLabels();
  }

  /** Nothing is covered, left out or outside its region, and every arrow is long enough to follow. */
  get isRoomy(): boolean {
    const { trails, clients, linkLabels, regions } = this.#elements;
    const labels = [...linkLabels.map(({ key }) => key), ...regions.map((_, i) => `#title ${i}`)];
    const cards = [...clients, ...[...this.#positions.nodes.keys()].map((node) => ({ key: node, node }))];
    const fits = ({ width, height }: Size, room: Size): boolean =>
      width <= room.width && height <= room.height;
    const boxes = [...this.#boxes.values()];
    return (
      !this.isCrowded &&
      [...cards, ...trails.flatMap((trail) => (trail.isStopped ? [] : trail.labels))].every(
        ({ key }) => !this.#coversCut(key),
      ) &&
      labels.every((key) => this.#boxes.has(key) || !this.#sizes.has(key)) &&
      cards.every(({ key, node }) => fits(this.#sizes.get(key) ?? NO_SIZE, this.#groundAt(node))) &&
      boxes.every(
        (box, i) =>
          fits(box, this.#bounds) &&
          boxes.slice(0, i).every((other) => overlap(grown(box, 0.08), other) === 0),
      ) &&
      trails.every(
        (trail) =>
          trail.isFaded === true ||
          this.#isLegible(
            trail,
            cards.map(({ key }) => key),
          ),
      )
    );
  }

  #coversCut(key: string): boolean {
    const box = this.#boxes.get(key);
    const lines = (this.layout.borders.at(-1) ?? []).filter(({ bridge }) => bridge === null);
    return box !== undefined && coversCut(grown(box, -0.3), cutsOf(lines));
  }

  #isLegible(trail: Trail, cards: readonly string[]): boolean {
    const route = this.#routes.get(trail.key);
    if (route === undefined) return true;
    const drawn = pathUpTo(route.path, lengthOf(trail, route.stop));
    const isUnder = (keys: readonly string[], point: Point): boolean =>
      keys.flatMap((key) => this.#boxes.get(key) ?? []).some((box) => contains(box, point));
    const tip = pointAt(drawn, 1);
    return (
      distance(pointAt(drawn, 0), tip) >= ARROW_MIN[trail.request === null ? 'message' : 'request'] &&
      !isUnder([...this.#boxes.keys()], tip) &&
      !drawn.some((point) => isUnder(cards, point))
    );
  }

  #groundOf(tile: Box, gap: number): Box {
    const bounds = this.#bounds;
    const edge = (axis: 'x' | 'y', length: 'width' | 'height', side: number): number => {
      const [own, limit] = [tile, bounds].map((box) => side * box[axis] + box[length] / 2) as [
        number,
        number,
      ];
      return side * (own < limit - 0.1 ? own - gap / 2 : limit);
    };
    const [left, right, top, bottom] = [
      edge('x', 'width', -1),
      edge('x', 'width', 1),
      edge('y', 'height', -1),
      edge('y', 'height', 1),
    ];
    return { x: (left + right) / 2, y: (top + bottom) / 2, width: right - left, height: bottom - top };
  }

  #groundAt(node: NodeId): Box {
    return this.layout.grounds[this.#positions.nodes.get(node)?.region ?? -1] ?? this.#bounds;
  }

  #fixedLines(borders: readonly Border[]): (Point & { cost: number })[] {
    const onBorders = borders
      .flatMap(({ segments, bridge }) => (bridge === null ? segments : [...segments, bridge]))
      .flatMap(([from, to]) => {
        const count = Math.ceil(distance(from, to));
        return Array.from({ length: count }, (_, i) => ({ ...between(from, to, i / count), cost: 1.5 }));
      });
    const inSets = this.#elements.sets.flatMap(({ nodes }) => {
      const points = nodes.flatMap((node) => this.#positions.nodes.get(node) ?? []);
      return points.flatMap((point) =>
        [0.5, 1].map((share) => ({ ...between(point, centreOf(points), share), cost: 3 })),
      );
    });
    return [...onBorders, ...inSets];
  }

  #placeNode(node: NodeId, point: Point): void {
    const size = this.#sizes.get(node) ?? NO_SIZE;
    const ground = this.#groundAt(node);
    const box = fitInto(grown(ground, -0.15), point, size);
    // Arrows need some room between two cards.
    if (this.#covered(grown(box, 0.5)) > OVERLAP_MIN || size.height > ground.height + 1)
      this.isCrowded = true;
    this.#put(node, box);
  }

  #placeClient(key: string, node: NodeId): void {
    const sent = this.#elements.trails.filter(({ from }) => from === key);
    const { anchor, gap } = anchorOf(node, sent, this.#elements.networks.at(-1)?.sides ?? []);
    const [card, size = NO_SIZE] = [this.#boxes.get(anchor), this.#sizes.get(key)];
    if (card === undefined) return;
    const targets = sent.flatMap(({ to }) => this.#boxes.get(to) ?? []);
    const outward = heading(this.#bounds, card).ahead;
    const box = this.#choose(
      key,
      placesAround(card, size, gap, grown(this.#groundAt(anchor), -0.2)),
      (option) =>
        (isOnSideOf(card, option, this.#cuts) ? 0 : WRONG_SIDE_COST) +
        gapCost(card, option, gap) +
        [card, ...targets.filter((target) => target !== card)].reduce(
          (sum, target) => sum + arrowCost(target, option, this.#solids),
          0,
        ) -
        heading(card, option).ahead.x * outward.x,
    );
    if (!isOnSideOf(card, box, this.#cuts)) this.isCrowded = true;
    // The arrows to its node are no less important than a message's.
    for (const share of [0.4, 0.5, 0.6]) this.#lines.push({ ...between(card, box, share), cost: 3 });
  }

  #route(trail: Trail): void {
    const [from, to] = [this.#boxes.get(trail.from), this.#boxes.get(trail.to)];
    if (from === undefined || to === undefined) return;
    const isClient = trail.request !== null;
    const obstacles = isClient ? [] : this.#solids;
    const path = routeBetween(
      from,
      to,
      trail.lane * (isClient ? 0.4 : 1),
      obstacles,
      grown(this.#bounds, -0.3),
      cutsAround(nodesAtEnds(trail), this.layout.borders.flat()),
    );
    const stop = stopOn(path, this.layout.borders);
    this.#routes.set(trail.key, { path, stop });
    if (trail.isFaded === true) return;
    const drawn = pathUpTo(path, lengthOf(trail, stop));
    const cost = (0.5 * distance(pointAt(path, 0), pointAt(path, 1))) / path.length;
    this.#lines.push(...drawn.map((point) => ({ ...point, cost })), { ...(drawn.at(-1) ?? to), cost: 6 });
  }

  #placeSideLabel(key: string, nodes: readonly NodeId[]): void {
    const ground = grown(this.#groundAt(nodes[0] ?? ''), -0.25);
    const size = this.#sizes.get(key) ?? NO_SIZE;
    const centre = centreOf(nodes.flatMap((node) => this.#boxes.get(node) ?? []));
    const isWholeRegion = this.#elements.regions.some(
      (region) => region.nodes.length === nodes.length && region.nodes[0]?.id === nodes[0],
    );
    const wanted = fitInto(ground, isWholeRegion ? { x: ground.x, y: Infinity } : centre, size);
    this.#choose(key, gridIn(ground, size), (box) => 0.25 * distance(box, wanted));
  }

  #placeLinkLabel(key: string, border: Border | undefined): void {
    if (border === undefined) return;
    const size = this.#sizes.get(key) ?? NO_SIZE;
    const longest = [...border.segments].sort((a, b) => distance(...b) - distance(...a)).slice(0, 3);
    const options = longest.flatMap(([from, to]) => {
      // The mark on a bridge is so short that a label would hide it.
      const beyond = (end: Point, other: Point): Point => {
        const { ahead } = heading(other, end);
        return moved(end, ahead, reach({ ...end, ...size }, end, ahead));
      };
      const places =
        border.bridge === null
          ? Array.from({ length: 11 }, (_, i) => between(from, to, i / 10))
          : [beyond(from, to), beyond(to, from), between(from, to, 0.5)];
      return places.map((place) => fitInto(this.#bounds, place, size));
    });
    this.#choose(key, options, (_, i) => 0.05 * (border.link.isSlow ? 4 * Math.abs(i - 5) : i), false);
  }

  #placeTitle(key: string, ground: Box): void {
    const size = this.#sizes.get(key);
    if (size === undefined) return;
    const inner = grown(ground, -0.3);
    const corner = fitInto(
      inner,
      { x: ground.x > this.#bounds.x + 1 ? Infinity : -Infinity, y: -Infinity },
      size,
    );
    this.#choose(key, gridIn(inner, size, [-0.5, 0.5]), (box) => 0.1 * distance(box, corner), false);
  }

  #placeSetLabel(key: string, nodes: readonly NodeId[]): void {
    const size = this.#sizes.get(key) ?? NO_SIZE;
    const others = this.#elements.sets.filter((set) => set.key !== key).flatMap((set) => set.nodes);
    const own = nodes.filter((node) => !others.includes(node));
    const options = (own.length > 0 ? own : nodes).flatMap((node) => {
      const card = this.#boxes.get(node) ?? this.#bounds;
      const [across, down] = [(card.width + size.width) / 2 + 0.4, (card.height + size.height) / 2 + 0.4];
      const places = [
        [0, -down],
        [0, down],
        [across, 0],
        [-across, 0],
        [across, -down / 2],
        [-across, -down / 2],
        [across, down / 2],
        [-across, down / 2],
      ];
      return places.map(([x = 0, y = 0]) => fitInto(this.#bounds, { x: card.x + x, y: card.y + y }, size));
    });
    this.#choose(key, options, (_, i) => i * 0.05);
  }

  /** One label of each kind comes first, so that repeats cannot take its room. */
  #placeMessageLabels(): void {
    const labels = this.#elements.trails.flatMap((trail) => trail.labels.map((label) => ({ trail, label })));
    const roomOn = (trail: Trail): number => {
      const { path = [], stop = 0 } = this.#routes.get(trail.key) ?? {};
      return trail.isStopped ? 0 : distance(pointAt(path, 0), pointAt(path, lengthOf(trail, stop)));
    };
    // A fan's only label goes on its longest arrow.
    if (this.#elements.focus !== undefined) labels.sort((a, b) => roomOn(b.trail) - roomOn(a.trail));
    const named = new Set<string>();
    for (const isLastChance of [false, true]) {
      for (const { trail, label } of labels) {
        const route = this.#routes.get(trail.key);
        const isRepeat = named.has(label.family);
        if (route === undefined || this.#boxes.has(label.key)) continue;
        if (isRepeat && (!isLastChance || this.#elements.focus !== undefined)) continue;
        const size = this.#sizes.get(label.key) ?? NO_SIZE;
        const { right } = heading(pointAt(route.path, 0), pointAt(route.path, 1));
        const aside = reach({ x: 0, y: 0, ...size }, { x: 0, y: 0 }, right) + 0.1;
        const wanted = (trail.labels.indexOf(label) + 1) / (trail.labels.length + 1);
        const spots = [0, 1, -1].flatMap((side) =>
          [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].map((share) => ({ side, share })),
        );
        const options = spots.map(({ side, share }) =>
          fitInto(
            this.#bounds,
            moved(pointAt(route.path, share * lengthOf(trail, route.stop)), right, side * aside),
            size,
          ),
        );
        const box = cheapest(options, (option, i) => {
          const { side = 0, share = 0 } = spots[i] ?? {};
          return (
            12 * this.#covered(grown(option, 0.1)) +
            this.#hidden(option) +
            (side === 0 ? 0 : 1.2 - 0.3 * side) +
            2 * Math.abs(share - wanted)
          );
        });
        const isClear =
          this.#covered(box) < OVERLAP_MIN &&
          (!isRepeat || (options.indexOf(box) < spots.length / 3 && this.#hidden(box) < 3));
        if (!isClear && (isRepeat || !isLastChance)) continue;
        if (this.#covered(box) > 1) this.isCrowded = true;
        named.add(label.family);
        this.#put(label.key, box);
      }
    }
  }

  /** `isEssential`: if it overlaps something, the text shrinks. Otherwise it is left out. */
  #choose(
    key: string,
    options: readonly Box[],
    costOf: (box: Box, index: number) => number,
    isEssential = true,
  ): Box {
    const box = cheapest(
      options,
      (option, i) => 12 * this.#covered(grown(option, 0.15)) + this.#hidden(option) + costOf(option, i),
    );
    const isClear = this.#covered(box) <= OVERLAP_MIN;
    if (isClear || isEssential) this.#put(key, box);
    if (!isClear && isEssential) this.isCrowded = true;
    return box;
  }

  #put(key: string, box: Box): void {
    this.#boxes.set(key, box);
    this.#solids.push(box);
  }

  #covered(box: Box): number {
    return this.#solids.reduce((sum, other) => sum + overlap(box, other), 0);
  }

  #hidden(box: Box): number {
    const area = grown(box, 0.25);
    return this.#lines.reduce((sum, point) => sum + (contains(area, point) ? point.cost : 0), 0);
  }
}

/** Boxes of a size all over an area, its edges included. */
function gridIn(area: Box, size: Size, shares = [-0.5, -0.33, -0.17, 0, 0.17, 0.33, 0.5]): Box[] {
  const [width, height] = [Math.max(0, area.width - size.width), Math.max(0, area.height - size.height)];
  return shares.flatMap((down) =>
    shares.map((across) => ({ x: area.x + across * width, y: area.y + down * height, ...size })),
  );
}
