import type { Panels } from '#shared/boards/canvas/panels.ts';
import type { Area, PictureLayout } from '../../canvas/picture-layout.ts';
import type { Layout } from '../layout/arrange.ts';
import type { Border } from '../layout/borders.ts';
import type { Box, Size } from '../../base/geometry.ts';
import type { NodeColumns } from './node-columns.ts';

/** A smaller dot cannot be hit, so it gets no button. A swipe still cuts it off. In em. */
const CONTROL_SIZE_MIN = 0.55;

/** The picture's stage as controls see any stage. `inset`: where the pictures' own coordinates begin. `areas`: of a map's groups. */
export function gestureLayoutOf(
  stage: Size,
  { sections, tiles }: NodeColumns,
  { panels, state }: Panels,
  { gaps }: PictureLayout,
  inset: number,
  areas: readonly Box[] | null,
): Layout {
  const boxes = new Map([...tiles].map(([node, area]) => [node, boxOf(area)]));
  const nodes = sections.flatMap((section, region) =>
    section.nodes.flatMap((node) => {
      const box = boxes.get(node);
      return box === undefined ? [] : [[node, { x: box.x, y: box.y, region }] as const];
    }),
  );
  const borders = (state === 'cut' ? gaps : []).map((gap, i): Border => {
    const x = inset + boxOf(gap).x;
    return {
      link: { from: i, to: i + 1, cut: 'both', isSlow: false, isPlanned: false, label: null },
      sides: [panels[i]?.nodes ?? [], panels[i + 1]?.nodes ?? []],
      segments: [
        [
          { x, y: 0 },
          { x, y: stage.height },
        ],
      ],
      bridge: null,
    };
  });
  const [{ height: tileHeight } = { height: 0 }] = tiles.values();
  const half = stage.width / 2;
  return {
    // Like cards, tiles are rectangles.
    detail: 'card',
    bounds: boxOf({ left: 0, top: 0, ...stage }),
    tiles:
      areas ??
      sections.map(({ area }) => boxOf({ ...area, left: area.left < half / 2 ? 0 : half, width: half })),
    isFramed: areas !== null,
    nodes: new Map(nodes),
    diameter: tileHeight,
    spacing: tileHeight,
    scale: 1,
    floor: stage.height,
    regionNames: sections.map(({ group }) => (group === '' ? null : group)),
    grounds: areas ?? sections.map(({ area }) => boxOf(area)),
    boxes: new Map([...boxes].filter(([, { width, height }]) => Math.max(width, height) >= CONTROL_SIZE_MIN)),
    borders: [borders],
    routes: new Map(),
  };
}

function boxOf({ left, top, width, height }: Area): Box {
  return { x: left + width / 2, y: top + height / 2, width, height };
}
