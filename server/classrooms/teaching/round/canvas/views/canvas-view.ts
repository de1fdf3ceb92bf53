import { reasonsFor } from '#shared/analysis/review/model.ts';
import type { PictureResult } from '#shared/boards/canvas/results.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { CanvasRound } from '#shared/boards/canvas/round.ts';
import { isDelayed } from '#shared/boards/canvas/strokes.ts';
import { verdictOn, type RoundVerdict } from '#shared/boards/canvas/verdict.ts';
import { groupBy } from '#shared/base/group-by.ts';
import type { Simulation } from '#shared/engine/api.ts';
import type { CanvasView } from '#shared/wire/canvas.ts';
import type { OwnStroke, PaintingView } from '#shared/wire/painting.ts';
import type { CanvasParts } from '../canvas-parts.ts';
import type { Student } from '../../board.ts';
import { isPredictionShown } from '../canvas-rounds.ts';
import { canvasVotes } from './canvas-votes.ts';
import { mergeOverview, ownMergeView } from './cell-merge-view.ts';
import { regionsViews } from './regions-view.ts';

/** Consoles and walls compute the picture themselves, from the recording. */
export function canvasView(canvas: CanvasParts, round: CanvasRound): CanvasView {
  const { stored, act } = canvas.context;
  const { phase, picture } = round;
  const sources = { canvas, round, stored };
  const regions = regionsViews(sources, act.first.cluster);
  return {
    ...round,
    isPredictionShown: isPredictionShown(stored),
    ...(canvas.rounds.isPredictionOpen(round) && { isPredictionOpen: true }),
    votes: canvasVotes(stored, picture.number, null),
    cellMerge: mergeOverview(sources, act.clusters),
    ...(regions && { regions: regions.forScreens() }),
    comparison: phase === 'compare' ? canvas.comparisons.of(picture) : null,
    ...(isRevealed(phase) && { findings: canvas.reviews.findingsOf(picture) }),
  };
}

/** Before the reveal, a phone knows only what its node has told it. */
export function paintingView(canvas: CanvasParts, round: CanvasRound, student: Student): PaintingView {
  const { cluster, person, node } = student;
  const { stored, act } = canvas.context;
  const sources = { canvas, round, stored };
  const regions = regionsViews(sources, act.first.cluster);
  const parts = {
    votes: canvasVotes(stored, round.picture.number, person),
    ...ownMergeView(sources, student),
    ...(regions && { regions: regions.forStudent(person) }),
  };
  const { phase, picture, isHidden, task } = round;
  const budget = task?.isSettling === true ? 0 : round.budget;
  const view = { phase, picture, budget, isHidden, painter: person, results: null, ...parts };
  if (!isRevealed(phase)) return view;
  const { result } = canvas.pictureIn(cluster, round);
  const review = canvas.reviews.of(cluster.id, picture);
  const { simulation } = cluster.sequencer;
  return {
    ...view,
    ...(phase === 'reveal' && {
      conclusion: { verdict: cachedVerdict(result, simulation), ...(review && { finding: review.finding }) },
    }),
    ...(review && { reasons: reasonsFor(review, person, node) }),
    results: strokesByPainter(result, simulation.now).get(person) ?? [],
  };
}

const verdicts = new WeakMap<PictureResult, RoundVerdict>();

/** Every phone of a cluster gets the same one. */
function cachedVerdict(result: PictureResult, simulation: Simulation): RoundVerdict {
  const verdict = verdicts.get(result) ?? verdictOn(result, simulation);
  verdicts.set(result, verdict);
  return verdict;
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
