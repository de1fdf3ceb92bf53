import { findSides } from '#shared/analysis/situation.ts';
import type { Picture } from '#shared/boards/canvas/picture.ts';
import { strokesIn, type Stroke } from '#shared/boards/canvas/strokes.ts';
import type { World } from '#shared/engine/api.ts';

/** The first two confirmed strokes on one cell from different sides of the cut, ordered by group; null without any. */
export function concurrentStrokes(world: World, picture: Picture): readonly [Stroke, Stroke] | null {
  const sideOf = new Map(
    findSides(world).flatMap((nodes, side) => nodes.map((node) => [node, side] as const)),
  );
  const firstOn = new Map<number, Stroke>();
  for (const stroke of strokesIn(world.operations, picture)) {
    if (stroke.answer !== 'yours') continue;
    const first = firstOn.get(stroke.cell) ?? stroke;
    firstOn.set(stroke.cell, first);
    if (sideOf.get(first.operation.node) !== sideOf.get(stroke.operation.node))
      return first.group <= stroke.group ? [first, stroke] : [stroke, first];
  }
  return null;
}
