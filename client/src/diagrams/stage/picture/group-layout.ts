import type { NodeId } from '#shared/sim/operation.ts';
import { cheapest, type Box } from '../../base/geometry.ts';
import type { Area, PictureLayout } from '../../canvas/picture-layout.ts';
import { CAPTION_HEIGHT } from './crowd-columns.ts';
import { DIGIT_WIDTH, type NodeColumns, type NodeSection } from './node-columns.ts';

/* The inside of each group on a map: its nodes above its totals, beside its copy of the picture. Lengths are in em. */

const PADDING = 0.35;
const TOTALS = { height: 3.3, share: 0.48 };
const TILE = {
  widthMax: 5,
  heightMax: 1.7,
  fontMax: 0.9,
  nameWidthMin: 3.3,
  nameHeightMin: 1,
  numberMin: 0.42,
};
const HUB = { widthMax: 8, nameWidthMin: 6, heightMax: 1.3 };

/** `middle`: the room for one picture that stands for all copies. */
export function divideGroups(
  areas: readonly Box[],
  middle: Box | null,
  beside: 'nodes' | 'totals' | 'both',
): { readonly layout: PictureLayout; readonly nodes: readonly Area[] } {
  const parts = areas.map((area) => {
    const inner = { left: area.x - area.width / 2 + PADDING, top: area.y - area.height / 2 };
    const [width, height] = [area.width - 2 * PADDING, area.height - PADDING];
    const side = middle === null ? Math.max(1, Math.min(height, 0.52 * width)) : 0;
    const rest = { ...inner, width: Math.max(1, width - side - (middle === null ? PADDING : 0)) };
    const totals = { nodes: 0, totals: height, both: Math.min(TOTALS.height, TOTALS.share * height) }[beside];
    return {
      picture:
        middle === null
          ? { ...inner, left: inner.left + width - side, width: side, height: side }
          : squareIn(middle),
      totals: { ...rest, top: inner.top + height - totals, height: totals },
      nodes: { ...rest, height: Math.max(0.1, height - totals) },
    };
  });
  return {
    layout: {
      pictures: parts.map(({ picture }) => picture),
      totals: beside === 'nodes' ? [] : parts.map(({ totals }) => totals),
      totalsStyle: 'lines',
      gaps: [],
    },
    nodes: parts.map(({ nodes }) => nodes),
  };
}

/** All groups get tiles of one size. With `hubs`, only those get a tile, and the other nodes a dot. */
export function arrangeInGroups(
  sections: readonly NodeSection[],
  areas: readonly Area[],
  hubs: readonly NodeId[] | null,
  hasNames: boolean,
): NodeColumns {
  const [room = { left: 0, top: 0, width: 1, height: 1 }] = areas;
  const placed = sections.map((section, i) => ({ ...section, area: areas[i] ?? room }));
  const tiled = placed.map(({ nodes }) => nodes.filter((node) => hubs?.includes(node) ?? true));
  const most = Math.max(1, ...tiled.map(({ length }) => length));
  const digits = String(sections.reduce((sum, { nodes }) => sum + nodes.length, 0)).length;
  const tileWith = (perRow: number): { width: number; height: number } => ({
    width: Math.min(hubs === null ? TILE.widthMax : HUB.widthMax, room.width / perRow),
    height: Math.min(hubs === null ? TILE.heightMax : HUB.heightMax, room.height / Math.ceil(most / perRow)),
  });
  const fontWith = (perRow: number): number => {
    const { width, height } = tileWith(perRow);
    return Math.min(TILE.fontMax, 0.72 * height, width / (DIGIT_WIDTH * digits + 0.25));
  };
  // Hubs stand in one row, above their crowd.
  const options = hubs === null ? Array.from({ length: most }, (_, i) => i + 1) : [most];
  const named = options.filter((count) => {
    const { width, height } = tileWith(count);
    return width >= (hubs === null ? TILE : HUB).nameWidthMin && height >= TILE.nameHeightMin;
  });
  // Among equally legible rows, the first that fills the width wins.
  const costOf = (count: number): number =>
    -fontWith(count) + (count * tileWith(count).width < 0.85 * room.width ? 0.01 : 0);
  const perRow = cheapest(named.length > 0 ? named : options, costOf);
  const tile = tileWith(perRow);
  const tiles = new Map<NodeId, Area>();
  const fill = (nodes: readonly NodeId[], corner: Area, across: number): void => {
    for (const [i, node] of nodes.entries()) {
      const [column, row] = [i % across, Math.floor(i / across)];
      tiles.set(node, {
        ...corner,
        left: corner.left + column * corner.width,
        top: corner.top + row * corner.height,
      });
    }
  };
  const crowdTop = tile.height + CAPTION_HEIGHT;
  const crowdMax = Math.max(1, ...placed.map(({ nodes }) => nodes.length));
  const dotsPerRow = dotsAcross(crowdMax, room.width, Math.max(0.3, room.height - crowdTop));
  for (const [i, { nodes, area }] of placed.entries()) {
    fill(tiled[i] ?? [], { ...area, ...tile }, perRow);
    const dot = area.width / dotsPerRow;
    const crowd = nodes.filter((node) => !tiles.has(node));
    fill(crowd, { left: area.left, top: area.top + crowdTop, width: dot, height: dot }, dotsPerRow);
  }
  const fontSize = fontWith(perRow);
  return {
    width: 0,
    sections: placed,
    tiles,
    rowLabels: new Map(),
    style: named.length > 0 ? 'list' : fontSize >= TILE.numberMin ? 'grid' : 'ruled',
    fontSize: named.length > 0 && hasNames ? 0.85 * fontSize : fontSize,
  };
}

function dotsAcross(count: number, width: number, height: number): number {
  let across = Math.max(1, Math.ceil(width));
  while (across < count && (Math.ceil(count / across) * width) / across > height) across++;
  return across;
}

function squareIn({ x, y, width, height }: Box): Area {
  const side = Math.min(width, height) - 0.2;
  return { left: x - side / 2, top: y - side / 2, width: side, height: side };
}
