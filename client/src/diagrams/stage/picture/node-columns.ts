import type { NamedGroup } from '../../../../../shared/analysis/sides.ts';
import type { Panels } from '../../../../../shared/canvas/panels.ts';
import type { NodeId } from '../../../../../shared/sim/operation.ts';
import type { Area } from '../../canvas/picture-layout.ts';
import { cheapest, type Size } from '../layout/geometry.ts';

/** The nodes of one group, or those of them that are on one side of a partition. */
export type NodeSection = {
  readonly group: string;
  readonly title: string;
  readonly nodes: readonly NodeId[];
};

/** Where the nodes are, in a column at each edge of the stage. All lengths are in em. */
export type NodeColumns = {
  readonly width: number;
  readonly sections: readonly (NodeSection & { readonly area: Area; readonly column: 0 | 1 })[];
  readonly tiles: ReadonlyMap<NodeId, Area>;
  readonly fontSize: number;
  /** Each node has a line of its own, with room for a name and icons. */
  readonly isList: boolean;
};

export const TITLE_HEIGHT = 1.7;
const PADDING = 0.22;
const SECTION_GAP = 0.4;
const COLUMN = { width: 6.2, crowdedWidth: 7.4, crowdedFrom: 160, shareMax: 0.17 };
const TILE = { heightMax: 2.1, listHeightMin: 0.95, fontMax: 1.1, perRowMax: 16 };
/** In em of its own font. */
const DIGIT_WIDTH = 0.62;

/** A node keeps its place unless a partition divides its group. */
export function sectionsOf(groups: readonly NamedGroup[], { panels, state }: Panels): NodeSection[] {
  return groups.flatMap(({ name: group, nodes }) => {
    const parts = (state === 'cut' ? panels : [])
      .map((panel) => {
        const members = new Set(panel.nodes);
        return { group, title: panel.name, nodes: nodes.filter((node) => members.has(node)) };
      })
      .filter((part) => part.nodes.length > 0);
    if (parts.length < 2) return [{ group, title: group, nodes }];
    // Nodes that are down, or on a side too small for a picture.
    const placed = new Set(parts.flatMap((part) => part.nodes));
    const rest = nodes.filter((node) => !placed.has(node));
    return rest.length === 0 ? parts : [...parts, { group, title: '', nodes: rest }];
  });
}

/** The first half of the groups goes on the left. Numbers are as large as the fuller column allows. */
export function arrangeNodes(sections: readonly NodeSection[], stage: Size, hasNames: boolean): NodeColumns {
  const groups = [...new Set(sections.map(({ group }) => group))];
  const columnOf = ({ group }: NodeSection): 0 | 1 => (groups.indexOf(group) < groups.length / 2 ? 0 : 1);
  const columns = [0, 1].map((column) => sections.filter((section) => columnOf(section) === column));
  const count = sections.reduce((sum, { nodes }) => sum + nodes.length, 0);
  const width = Math.min(
    COLUMN.shareMax * stage.width,
    count < COLUMN.crowdedFrom ? COLUMN.width : COLUMN.crowdedWidth,
  );

  const rowsOf = ({ nodes }: NodeSection, perRow: number): number => Math.ceil(nodes.length / perRow);
  const tileWith = (perRow: number): Size => {
    const heights = columns.map((column) => {
      const room = stage.height - column.length * (TITLE_HEIGHT + PADDING + SECTION_GAP) + SECTION_GAP;
      return room / column.reduce((sum, section) => sum + rowsOf(section, perRow), 0);
    });
    return {
      width: (width - 2 * PADDING) / perRow,
      height: Math.max(0.1, Math.min(TILE.heightMax, ...heights)),
    };
  };
  const fontWith = (perRow: number): number => {
    const tile = tileWith(perRow);
    return Math.min(
      TILE.fontMax,
      0.72 * tile.height,
      tile.width / (DIGIT_WIDTH * String(count).length + 0.25),
    );
  };
  const perRow =
    hasNames && tileWith(1).height >= TILE.listHeightMin
      ? 1
      : cheapest(
          Array.from({ length: TILE.perRowMax }, (_, i) => i + 1),
          (candidate) => -fontWith(candidate),
        );

  const tile = tileWith(perRow);
  const tiles = new Map<NodeId, Area>();
  const tops = [0, 0];
  const placed = sections.map((section) => {
    const column = columnOf(section);
    const [left, top] = [column * (stage.width - width), tops[column] ?? 0];
    const height = TITLE_HEIGHT + rowsOf(section, perRow) * tile.height + PADDING;
    tops[column] = top + height + SECTION_GAP;
    for (const [i, node] of section.nodes.entries())
      tiles.set(node, {
        ...tile,
        left: left + PADDING + (i % perRow) * tile.width,
        top: top + TITLE_HEIGHT + Math.floor(i / perRow) * tile.height,
      });
    return { ...section, column, area: { left, top, width, height } };
  });
  const isList = perRow === 1;
  return {
    width,
    sections: placed,
    tiles,
    isList,
    fontSize: Math.min(isList && hasNames ? 0.9 : Infinity, fontWith(perRow)),
  };
}
