import { reasonsFor } from '#shared/analysis/review/model.ts';
import type { PictureResult } from '#shared/boards/canvas/results.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { CanvasRound } from '#shared/boards/canvas/round.ts';
import { isDelayed } from '#shared/boards/canvas/strokes.ts';
import { groupBy } from '#shared/checker/history.ts';
import type { CanvasView } from '#shared/wire/canvas.ts';
import type { OwnStroke, PaintingView } from '#shared/wire/painting.ts';
import type { ClassCanvas } from '../teaching/round/canvas/class-canvas.ts';
import type { StudentViewer } from './viewer.ts';

/** Consoles and walls compute the picture themselves, from the recording. */
export function canvasView(
  { rounds, comparisons, reviews }: ClassCanvas,
  round: CanvasRound,
  parts: Pick<CanvasView, 'votes' | 'cellMerge' | 'regions'>,
): CanvasView {
  const comparison = round.phase === 'compare' ? comparisons.of(round.picture) : null;
  const findings = isRevealed(round.phase) && { findings: reviews.findingsOf(round.picture) };
  return { ...round, isPredictionShown: rounds.isPredictionShown, ...parts, comparison, ...findings };
}

/** Before the reveal, a phone knows only what its node has told it. */
export function paintingView(
  canvas: ClassCanvas,
  round: CanvasRound,
  { cluster, person, node }: StudentViewer,
  parts: Pick<PaintingView, 'votes' | 'merge' | 'cellMerge' | 'regions'>,
): PaintingView {
  const { phase, picture, isHidden, task } = round;
  const budget = task?.isSettling === true ? 0 : round.budget;
  const view = { phase, picture, budget, isHidden, painter: person, results: null, ...parts };
  if (!isRevealed(phase)) return view;
  const { result } = canvas.pictureIn(cluster, round);
  const review = canvas.reviews.of(cluster.id, picture);
  return {
    ...view,
    ...(review && { reasons: reasonsFor(review, person, node) }),
    results: strokesByPainter(result, cluster.sequencer.simulation.now).get(person) ?? [],
  };
}

const indexes = new WeakMap<PictureResult, ReadonlyMap<string, readonly OwnStroke[]>>();

function strokesByPainter(result: PictureResult, now: number): ReadonlyMap<string, readonly OwnStroke[]> {
  const known = indexes.get(result);
  if (known !== undefined) return known;
  const promises = groupBy(
    result.strokes.filter(({ answer }) => answer === 'yours'),
    ({ cell }) => cell,
  );
  const index = new Map<string, OwnStroke[]>();
  for (const stroke of result.strokes) {
    const { painter, cell, answer, fate, operation } = stroke;
    const waitedMs = isDelayed(stroke, now) ? (operation.returned ?? now) - operation.invoked : 0;
    const rivals = promises.get(cell)?.filter((other) => other.painter !== painter) ?? [];
    const rival = (rivals.find((other) => other.fate === 'kept') ?? rivals[0])?.group ?? null;
    index.set(painter, [
      ...(index.get(painter) ?? []),
      { cell, answer, fate, waitedMs, rival, versions: result.cells[cell] ?? [] },
    ]);
  }
  indexes.set(result, index);
  return index;
}
