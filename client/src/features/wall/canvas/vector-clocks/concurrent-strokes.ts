import { areSeparated } from '#shared/analysis/network/cuts.ts';
import type { Picture } from '#shared/boards/canvas/picture.ts';
import { strokesIn, type Stroke } from '#shared/boards/canvas/strokes.ts';
import type { World } from '#shared/engine/api.ts';

/**
 * The first two confirmed strokes on one cell from different groups or across a cut, ordered by group; null without any. A node confirms
 * a stroke only on a blank cell, so these are concurrent whichever links are cut.
 */
export function concurrentStrokes(world: World, picture: Picture): readonly [Stroke, Stroke] | null {
  const firstOn = new Map<number, Stroke>();
  for (const stroke of strokesIn(world.operations, picture)) {
    if (stroke.answer !== 'yours') continue;
    const first = firstOn.get(stroke.cell) ?? stroke;
    firstOn.set(stroke.cell, first);
    if (first.group !== stroke.group || areSeparated(world, first.operation.node, stroke.operation.node))
      return first.group <= stroke.group ? [first, stroke] : [stroke, first];
  }
  return null;
}
