import { reasonsFor } from '#shared/analysis/review/model.ts';
import type { Table } from '#shared/base/table.ts';
import { withoutPainters, type RevealedResult } from '#shared/boards/canvas/final-result.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { CanvasRound } from '#shared/boards/canvas/round.ts';
import type { CanvasView } from '#shared/wire/canvas.ts';
import type { PaintingView } from '#shared/wire/painting.ts';
import { senderOf } from '../../../../state/own-records.ts';
import type { CanvasParts } from '../canvas-parts.ts';
import type { Student } from '../../board.ts';
import { isPredictionShown } from '../canvas-rounds.ts';
import { canvasVotes } from './canvas-votes.ts';
import { mergeOverview, ownMergeView } from './cell-merge-view.ts';
import { earlierPictureOf, liveOwnResults, storedOwnResults } from './own-results.ts';
import { regionsViews } from './regions-view.ts';
import { rivalNamesView } from './rival-names.ts';
import { whatIfViewOf } from './what-if-view.ts';

/** Consoles and walls compute the picture themselves, from the recording. */
export function canvasView(canvas: CanvasParts, round: CanvasRound): CanvasView {
  const { stored, act } = canvas.context;
  const { phase, picture } = round;
  const sources = { canvas, round, stored };
  const regions = regionsViews(sources, act.first.cluster);
  const whatIf = whatIfViewOf(stored.history.all, stored.history.current, round.picture.number);
  const { paintingSteps } = stored.history.current;
  return {
    ...round,
    ...(paintingSteps && { paintingSteps }),
    isPredictionShown: isPredictionShown(stored),
    ...(canvas.rounds.isPredictionOpen(round) && { isPredictionOpen: true }),
    votes: canvasVotes(stored, picture.number, null),
    cellMerge: mergeOverview(sources, act.clusters),
    ...(regions && { regions: regions.forScreens() }),
    comparison: phase === 'compare' ? canvas.comparisons.of(picture) : null,
    ...(isRevealed(phase) && resultParts(canvas, round)),
    ...(whatIf && { whatIf }),
  };
}

/** Before the reveal, a phone knows only what its node has told it. */
export function paintingView(canvas: CanvasParts, round: CanvasRound, student: Student): PaintingView {
  const { cluster, person, node } = student;
  const painter = canvas.asPainter(student, round);
  const paintedElsewhere = canvas.pictureIn(cluster, round).painters.cellsElsewhere(painter.person, node);
  const { stored, act } = canvas.context;
  const sources = { canvas, round, stored };
  const regions = regionsViews(sources, act.first.cluster);
  const whatIf = whatIfViewOf(stored.history.all, stored.history.current, round.picture.number);
  const { paintingSteps } = stored.history.current;
  const parts = {
    ...(paintingSteps && { paintingSteps }),
    ...(whatIf && { whatIf: { id: whatIf.id, answer: whatIf.result?.answer ?? null } }),
    votes: canvasVotes(stored, round.picture.number, person),
    ...ownMergeView(sources, painter),
    ...rivalNamesView(canvas, round, painter),
    ...(paintedElsewhere.length > 0 && { paintedElsewhere }),
    ...(regions && { regions: regions.forStudent(person) }),
  };
  const { phase, picture, isHidden, task } = round;
  const budget = task?.isSettling === true ? 0 : round.budget;
  const view = { phase, picture, budget, isHidden, painter: painter.person, results: null, ...parts };
  if (!isRevealed(phase)) return view;
  const final = canvas.recorder.finalRecordOf(cluster, round);
  const { verdict, strokes } = final
    ? storedOwnResults(final.result)
    : liveOwnResults(
        canvas.pictureIn(cluster, round).result,
        cluster.sequencer.simulation,
        canvas.recorder.revealedAt(cluster, round),
      );
  const review = final?.review ?? canvas.reviews.of(cluster.id, picture);
  const isReturned = final !== undefined && final.cluster !== cluster.id;
  // After a what-if, the strokes are those of an earlier cluster.
  const sender = senderOf(stored.roster, person, (id) => strokes.has(id));
  return {
    ...view,
    ...(phase === 'reveal' && { conclusion: { verdict, ...(review && { finding: review.finding }) } }),
    ...(review && { reasons: reasonsFor(review, sender, node) }),
    ...(isReturned && { earlierPicture: earlierPictureOf(final.result) }),
    results: strokes.get(sender) ?? [],
  };
}

/** By cluster. */
function resultParts(canvas: CanvasParts, round: CanvasRound): Pick<CanvasView, 'findings' | 'finalResults'> {
  const findings = canvas.reviews.findingsOf(round.picture);
  const finalResults: Table<RevealedResult> = {};
  for (const cluster of canvas.context.act.clusters) {
    const record = canvas.recorder.finalRecordOf(cluster, round);
    if (record === undefined) continue;
    finalResults[cluster.id] = withoutPainters(record.result);
    if (record.review !== undefined) findings[cluster.id] = record.review.finding;
  }
  return { findings, ...(Object.keys(finalResults).length > 0 && { finalResults }) };
}
