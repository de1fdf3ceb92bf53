import { lookUp } from '#shared/base/table.ts';
import { authorOf, cellKey, type Cells } from '#shared/boards/canvas/picture.ts';
import type { PaintingView } from '#shared/wire/painting.ts';
import type { OwnNodeView } from '../../node/own-node-view.ts';
import type { ToldStroke } from './own-strokes.ts';

/** Another painter's stroke, which the node holds in a cell that it promised to the student. */
export type Rival = {
  readonly cell: number;
  /** A name or a node. Missing until the server has sent it, which it does not do during a cut. */
  readonly name: string | undefined;
  /** The node keeps both strokes, or only the rival's: because of its later timestamp, or for another reason. */
  readonly outcome: 'both' | 'later' | 'replaced';
};

export function rivalsOf(
  { view: { data }, nodes }: OwnNodeView,
  { picture, painter, rivalNames = {} }: PaintingView,
  strokes: readonly ToldStroke[],
  cells: Cells,
): Rival[] {
  return strokes.flatMap(({ answer, cell }): Rival[] => {
    const painters = (cells[cell] ?? []).map((value) => authorOf(value).painter);
    const rival = painters.find((other) => other !== painter);
    if (answer !== 'yours' || rival === undefined) return [];
    // A bot paints under its node's name.
    const name = nodes.includes(rival) ? rival : lookUp(rivalNames, rival);
    const hasTimestamp = lookUp(data, cellKey(picture, cell))?.timestamp !== undefined;
    const outcome = painters.includes(painter) ? 'both' : hasTimestamp ? 'later' : 'replaced';
    return [{ cell, name, outcome }];
  });
}
