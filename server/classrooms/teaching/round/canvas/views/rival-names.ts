import type { Table } from '#shared/base/table.ts';
import type { CanvasRound } from '#shared/boards/canvas/round.ts';
import { rivalStrokes, type Stroke } from '#shared/boards/canvas/strokes.ts';
import type { PaintingView } from '#shared/wire/painting.ts';
import type { Student } from '../../board.ts';
import type { CanvasParts } from '../canvas-parts.ts';

export function areRivalsNamed({ isHidden, areNamesHidden }: CanvasRound): boolean {
  return !isHidden && areNamesHidden !== true;
}

/** The names of those who painted the student's cells too. During a cut, they would tell a phone of the other side. */
export function rivalNamesView(
  canvas: CanvasParts,
  round: CanvasRound,
  { cluster, person }: Student,
): Pick<PaintingView, 'rivalNames'> {
  if (round.phase !== 'warm-up' && round.phase !== 'catch-up') return {};
  const strokes = rivalsByPainter(canvas.pictureIn(cluster, round).strokes).get(person);
  if (strokes === undefined) return {};
  const { roster } = canvas.context.stored;
  const rivalNames: Table<string> = {};
  for (const { painter, operation } of strokes)
    rivalNames[painter] = (areRivalsNamed(round) ? roster.nameOf(painter) : null) ?? operation.node;
  return { rivalNames };
}

/** Every student's view reads the same strokes. */
const knownRivals = new WeakMap<readonly Stroke[], Map<string, Stroke[]>>();

/** For each painter, the confirmed strokes of other students in their cells. A bot paints under its node's name. */
function rivalsByPainter(all: readonly Stroke[]): Map<string, Stroke[]> {
  let rivals = knownRivals.get(all);
  if (rivals !== undefined) return rivals;
  knownRivals.set(all, (rivals = new Map<string, Stroke[]>()));
  for (const strokes of rivalStrokes(all).values()) {
    const byStudents = strokes.filter(({ painter, operation }) => painter !== operation.node);
    for (const own of byStudents) {
      const others = byStudents.filter((stroke) => stroke !== own);
      if (others.length > 0) rivals.set(own.painter, [...(rivals.get(own.painter) ?? []), ...others]);
    }
  }
  return rivals;
}
