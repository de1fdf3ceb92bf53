import type { NodeId } from '../../../../../shared/sim/operation.ts';
import type { Elements } from '../elements.ts';
import { bordersOf } from './borders.ts';
import type { CrowdLayout } from './crowd.ts';
import { cheapest, type Point, type Size } from './geometry.ts';
import { detailOf, REGION_GAP, split, type Positions } from './positions.ts';

export const BAND_HEIGHT = 3.3;
const DISC = 1.6;
/** Room for the leader's crown. */
const HEADROOM = 0.3;

/** The nodes in a band along the bottom, without labels, which leaves the stage above them to a picture of their data. */
export function arrangeBand(
  { regions, networks }: Elements,
  size: Size,
  previous: CrowdLayout | null,
): CrowdLayout {
  const signature = JSON.stringify([
    'band',
    size,
    regions,
    networks.map(({ sides, links }) => [sides.map((side) => [...side].sort()), links]),
  ]);
  if (previous?.signature === signature) return previous;
  const band = {
    x: size.width / 2,
    y: size.height - BAND_HEIGHT / 2,
    width: size.width,
    height: BAND_HEIGHT,
  };
  const tiles = split(
    band,
    regions.map(() => 1),
  );
  const width = Math.max(1, size.width / regions.length - REGION_GAP - 0.6);
  const height = BAND_HEIGHT - HEADROOM - 0.2;
  const most = Math.max(1, ...regions.map(({ nodes }) => nodes.length));
  const spacingWith = (rows: number): number =>
    Math.min(rows === 1 ? Infinity : height / rows, width / Math.ceil(most / rows));
  const rows = cheapest(
    Array.from({ length: most }, (_, i) => i + 1),
    (count) => -spacingWith(count),
  );
  const nodes = new Map<NodeId, Point & { region: number }>();
  for (const [region, tile] of tiles.entries()) {
    const members = regions[region]?.nodes ?? [];
    const columns = Math.ceil(members.length / rows);
    // Column by column, so that a swipe from top to bottom separates neighbours.
    for (const [i, { id }] of members.entries())
      nodes.set(id, {
        x: tile.x + ((Math.floor(i / rows) + 0.5) / columns - 0.5) * width,
        y: tile.y + (rows > 1 ? HEADROOM : -HEADROOM) / 2 + (((i % rows) + 0.5) / rows - 0.5) * height,
        region,
      });
  }
  const spacing = spacingWith(rows);
  const diameter = Math.min(DISC, 0.92 * spacing);
  const positions: Positions = {
    detail: detailOf(nodes.size) === 'dot' ? 'dot' : 'disc',
    bounds: { x: size.width / 2, y: size.height / 2, ...size },
    tiles,
    nodes,
    diameter,
    spacing,
  };
  // A cut between two whole groups also runs between their pictures.
  const tall = { ...positions, tiles: split(positions.bounds, [1, 1]) };
  return {
    ...positions,
    scale: 1,
    floor: size.height,
    regionNames: regions.map(({ name }) => name),
    grounds: tiles.map((tile) => ({ ...tile, width: tile.width - REGION_GAP })),
    boxes: new Map([...nodes].map(([node, { x, y }]) => [node, { x, y, width: diameter, height: diameter }])),
    borders: networks.map((network) =>
      bordersOf(network, regions.length === 2 && network.sides.length === 2 ? tall : positions),
    ),
    routes: new Map(),
    signature,
  };
}
