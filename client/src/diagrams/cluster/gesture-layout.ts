import type { NamedGroup } from '#shared/analysis/sides.ts';
import type { NodeId } from '#shared/sim/operation.ts';
import { boxAt, type Segment } from '../base/geometry.ts';
import type { GestureBorder, GestureLayout } from '../base/gesture-layout.ts';
import type { ClusterLayout } from './layout.ts';
import type { Seating } from './seats.ts';

/** A smaller dot cannot be hit, so it gets no button. A swipe still cuts it off. In em. */
const CONTROL_SIZE_MIN = 0.55;

export type SeatedGroup = NamedGroup & Seating & { readonly parts: readonly (readonly NodeId[])[] };

/** The cards as controls see any stage. `tear`: the partition between two groups. */
export function gestureLayoutOf(
  { size, cards, cables }: ClusterLayout,
  groups: readonly SeatedGroup[],
  tear: Segment | null,
): GestureLayout {
  const seats = groups.flatMap((group, region) =>
    [...group.seats].map(([node, seat]) => ({ node, region, ...seat })),
  );
  const borders = groups.flatMap(({ parts, dividers }) =>
    dividers.map((divider, i) => borderOf(divider, parts[i] ?? [], parts[i + 1] ?? [])),
  );
  const between = tear === null ? [] : [borderOf(tear, groups[0]?.nodes ?? [], groups[1]?.nodes ?? [])];
  const frames = cards.map(({ frame }) => frame);
  return {
    detail: 'disc',
    bounds: boxAt(0, 0, size.width, size.height),
    tiles: frames,
    nodes: new Map(seats.map(({ node, x, y, region }) => [node, { x, y, region }])),
    floor: size.height,
    regionNames: groups.map(({ name }) => (name === '' ? null : name)),
    grounds: frames,
    boxes: new Map(
      seats
        .filter(({ radius }) => 2 * radius >= CONTROL_SIZE_MIN)
        .map(({ node, x, y, radius }) => [node, { x, y, width: 2 * radius, height: 2 * radius }]),
    ),
    borders: [[...between, ...borders]],
    cables,
  };
}

function borderOf(segment: Segment, one: readonly NodeId[], other: readonly NodeId[]): GestureBorder {
  return { link: { cut: 'both' }, sides: [one, other], segments: [segment] };
}
