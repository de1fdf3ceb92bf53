import type { SceneRegion } from '#shared/scene/model.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { around, pointAt, type Box, type Segment } from '../../base/geometry.ts';
import type { GestureBorder } from '../../base/gesture-layout.ts';
import { linkBetween, sideOf, type Column } from './columns.ts';
import { isCut, type Division } from './panels.ts';
import type { Route } from './routes.ts';

/** The area of each region, on which a dragged node can be dropped. */
export function tilesOf(regions: readonly SceneRegion[], { panels }: Division, boxes: readonly Box[]): Box[] {
  return regions.map(({ nodes }) =>
    around(
      boxes.filter((_, i) => panels[i]?.columns.some((column) => nodes.some(({ id }) => id === column.id))),
    ),
  );
}

/** What a tap can heal. A zigzag stands for every cut link that crosses it and ends beside it. */
export function bordersOf(
  { network, order, panels, cables }: Division,
  gaps: readonly (Segment | null)[],
  routes: ReadonlyMap<string, Route>,
): GestureBorder[] {
  const cutOffFrom = (neighbour: Column | undefined, columns: readonly Column[]): NodeId[] =>
    columns
      .filter(({ id }) =>
        isCut(linkBetween(network, sideOf(network, id), sideOf(network, neighbour?.id ?? ''))),
      )
      .flatMap(({ nodes }) => nodes);
  const inGaps = panels.flatMap(({ start, link }, i): GestureBorder[] => {
    const gap = gaps[i];
    if (link === null || gap == null) return [];
    const before = cutOffFrom(order[start], order.slice(0, start));
    return [{ link, sides: [before, cutOffFrom(order[start - 1], order.slice(start))], segments: [gap] }];
  });
  const onCables = cables.map(({ key, link }): GestureBorder => {
    const path = routes.get(key)?.path ?? [];
    const sides = [network.sides[link.from] ?? [], network.sides[link.to] ?? []] as const;
    return { link, sides, segments: [[pointAt(path, 0.3), pointAt(path, 0.7)]] };
  });
  return [...inGaps, ...onCables];
}
