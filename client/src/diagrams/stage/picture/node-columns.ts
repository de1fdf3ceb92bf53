import type { NamedGroup } from '#shared/analysis/sides.ts';
import type { Panels } from '#shared/boards/canvas/panels.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import type { Area } from '../../canvas/picture-layout.ts';
import { cheapest, type Size } from '../../base/geometry.ts';

/** The nodes of one group, or those of them that are on one side of a partition. */
export type NodeSection = {
  readonly group: string;
  readonly title: string;
  readonly nodes: readonly NodeId[];
};

/** Where the nodes are, in a column at each edge of the stage or inside a map's groups. All lengths are in em. */
export type NodeColumns = {
  readonly width: number;
  readonly sections: readonly (NodeSection & { readonly area: Area })[];
  readonly tiles: ReadonlyMap<NodeId, Area>;
  readonly fontSize: number;
  /** `list`: a line for each node, with its name and icons. `grid`: numbered tiles. `ruled`: only rows are numbered. */
  readonly style: 'list' | 'grid' | 'ruled';
  /** By the first node of each row, if the style is `ruled`. */
  readonly rowLabels: ReadonlyMap<NodeId, Area>;
};

export const TITLE_HEIGHT = 1.7;
export const PADDING = 0.22;
export const SECTION_GAP = 0.4;
const COLUMN = { width: 6.2, crowdedWidth: 7.4, crowdedFrom: 160, shareMax: 0.17, listWidthMin: 4.5 };
const TILE = { heightMax: 2.1, listHeightMin: 0.95, fontMax: 1.1, nameFontMax: 0.9, perRowMax: 16 };
/** Where a number for each node would be too small to read, there is a larger one for each ten. */
const RULED = { nodesMin: 100, belowFontSize: 0.6, perRow: 10, labelShare: 0.27 };
/** In em of its own font. */
export const DIGIT_WIDTH = 0.62;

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

/** The first half of the groups goes on the left. */
export function columnsOf(sections: readonly NodeSection[]): {
  readonly columns: readonly (readonly NodeSection[])[];
  readonly columnOf: (section: NodeSection) => 0 | 1;
} {
  const groups = [...new Set(sections.map(({ group }) => group))];
  const columnOf = ({ group }: NodeSection): 0 | 1 => (groups.indexOf(group) < groups.length / 2 ? 0 : 1);
  return {
    columns: [0, 1].map((column) => sections.filter((section) => columnOf(section) === column)),
    columnOf,
  };
}

/** Numbers are as large as the fuller column allows. */
export function arrangeNodes(sections: readonly NodeSection[], stage: Size, hasNames: boolean): NodeColumns {
  const { columns, columnOf } = columnsOf(sections);
  const count = sections.reduce((sum, { nodes }) => sum + nodes.length, 0);
  const width = Math.min(
    COLUMN.shareMax * stage.width,
    count < COLUMN.crowdedFrom ? COLUMN.width : COLUMN.crowdedWidth,
  );

  const rowsOf = ({ nodes }: NodeSection, perRow: number): number => Math.ceil(nodes.length / perRow);
  const rowHeightWith = (perRow: number): number => {
    const heights = columns.map((column) => {
      const room = stage.height - column.length * (TITLE_HEIGHT + PADDING + SECTION_GAP) + SECTION_GAP;
      return room / column.reduce((sum, section) => sum + rowsOf(section, perRow), 0);
    });
    return Math.max(0.1, Math.min(TILE.heightMax, ...heights));
  };
  const rowWidth = width - 2 * PADDING;
  const fontWith = (perRow: number, numberWidth = rowWidth / perRow): number =>
    Math.min(
      TILE.fontMax,
      0.72 * rowHeightWith(perRow),
      numberWidth / (DIGIT_WIDTH * String(count).length + 0.25),
    );
  const bestPerRow =
    hasNames && rowHeightWith(1) >= TILE.listHeightMin
      ? 1
      : cheapest(
          Array.from({ length: TILE.perRowMax }, (_, i) => i + 1),
          (candidate) => -fontWith(candidate),
        );
  const isRuled = count > RULED.nodesMin && fontWith(bestPerRow) < RULED.belowFontSize;
  const style = isRuled ? 'ruled' : bestPerRow === 1 && width >= COLUMN.listWidthMin ? 'list' : 'grid';
  const perRow = isRuled ? RULED.perRow : bestPerRow;
  const labelWidth = isRuled ? RULED.labelShare * rowWidth : 0;

  const tile = { width: (rowWidth - labelWidth) / perRow, height: rowHeightWith(perRow) };
  const tiles = new Map<NodeId, Area>();
  const rowLabels = new Map<NodeId, Area>();
  const tops = [0, 0];
  const placed = sections.map((section) => {
    const column = columnOf(section);
    const [left, top] = [column * (stage.width - width), tops[column] ?? 0];
    const height = TITLE_HEIGHT + rowsOf(section, perRow) * tile.height + PADDING;
    tops[column] = top + height + SECTION_GAP;
    for (const [i, node] of section.nodes.entries()) {
      const row = { left: left + PADDING, top: top + TITLE_HEIGHT + Math.floor(i / perRow) * tile.height };
      tiles.set(node, { ...tile, ...row, left: row.left + labelWidth + (i % perRow) * tile.width });
      if (isRuled && i % perRow === 0) rowLabels.set(node, { ...tile, ...row, width: labelWidth });
    }
    return { ...section, area: { left, top, width, height } };
  });
  const fontSize = isRuled ? fontWith(perRow, labelWidth) : fontWith(perRow);
  return {
    width,
    sections: placed,
    tiles,
    rowLabels,
    style,
    fontSize: style === 'list' && hasNames ? Math.min(TILE.nameFontMax, fontSize) : fontSize,
  };
}

/** `n12` is `12` where there is little room. */
export function numberOf(node: NodeId): string {
  return node.replace(/^n(?=\d+$)/, '');
}
