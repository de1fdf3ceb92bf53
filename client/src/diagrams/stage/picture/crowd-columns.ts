import type { NodeId } from '#shared/sim/operation.ts';
import type { Area } from '../../canvas/picture-layout.ts';
import type { Size } from '../../base/geometry.ts';
import {
  columnsOf,
  PADDING,
  SECTION_GAP,
  TITLE_HEIGHT,
  type NodeColumns,
  type NodeSection,
} from './node-columns.ts';

/** All lengths are in em. */
const COLUMN = { width: 7.4, shareMax: 0.17 };
const HUB = { heightMax: 1.6, heightShare: 0.35, fontShare: 0.66 };
const DOT_MAX = 1.2;
/** The line above a crowd, which counts it. */
export const CAPTION_HEIGHT = 1.3;

/** For a cluster with hubs: each section has a line for each of its hubs, and below them a dot for every other node. */
export function arrangeCrowds(
  sections: readonly NodeSection[],
  stage: Size,
  hubs: readonly NodeId[],
): NodeColumns {
  const width = Math.min(COLUMN.width, COLUMN.shareMax * stage.width);
  const rowWidth = width - 2 * PADDING;
  const { columns, columnOf } = columnsOf(sections);
  const hubsIn = ({ nodes }: NodeSection): NodeId[] => hubs.filter((hub) => nodes.includes(hub));
  const hubHeight = Math.min(
    HUB.heightMax,
    ...columns.map((column) => (HUB.heightShare * stage.height) / Math.max(1, column.flatMap(hubsIn).length)),
  );
  const heightOf = (section: NodeSection, perRow: number): number => {
    const hubCount = hubsIn(section).length;
    const rows = Math.ceil((section.nodes.length - hubCount) / perRow);
    const crowdHeight = rows === 0 ? 0 : CAPTION_HEIGHT + (rows * rowWidth) / perRow;
    return TITLE_HEIGHT + hubCount * hubHeight + crowdHeight + PADDING;
  };
  const fits = (perRow: number): boolean =>
    columns.every(
      (column) =>
        column.reduce((sum, section) => sum + heightOf(section, perRow) + SECTION_GAP, -SECTION_GAP) <=
        stage.height,
    );
  const perRowMax = Math.max(1, ...sections.map(({ nodes }) => nodes.length));
  let perRow = Math.max(1, Math.ceil(rowWidth / DOT_MAX));
  while (perRow < perRowMax && !fits(perRow)) perRow++;

  const dot = rowWidth / perRow;
  const tiles = new Map<NodeId, Area>();
  const tops = [0, 0];
  const placed = sections.map((section) => {
    const column = columnOf(section);
    const area = { left: column * (stage.width - width), top: tops[column] ?? 0, width };
    const height = heightOf(section, perRow);
    tops[column] = area.top + height + SECTION_GAP;
    const [left, top, own] = [area.left + PADDING, area.top + TITLE_HEIGHT, hubsIn(section)];
    for (const [i, hub] of own.entries())
      tiles.set(hub, { left, top: top + i * hubHeight, width: rowWidth, height: hubHeight });
    const crowdTop = top + own.length * hubHeight + CAPTION_HEIGHT;
    for (const [i, node] of section.nodes.filter((one) => !own.includes(one)).entries()) {
      const place = { left: left + (i % perRow) * dot, top: crowdTop + Math.floor(i / perRow) * dot };
      tiles.set(node, { ...place, width: dot, height: dot });
    }
    return { ...section, area: { ...area, height } };
  });
  return {
    width,
    sections: placed,
    tiles,
    rowLabels: new Map(),
    style: 'list',
    fontSize: HUB.fontShare * hubHeight,
  };
}
