import type { CurrentAct } from '../acts/current-act.ts';
import type { StoredClassroom } from '../state/stored-classroom.ts';
import type { ActRound } from '../teaching/round/act-round.ts';
import type { ClassCanvas } from '../teaching/round/canvas/class-canvas.ts';
import { canvasView, paintingView } from './canvas-view.ts';
import { canvasVotes } from './canvas-votes.ts';
import { mergeOverview, ownMergeView } from './cell-merge-view.ts';
import { once } from './once.ts';
import { ownComparisonMessages } from './own-comparison.ts';
import { message } from './publisher.ts';
import { regionsViews } from './regions-view.ts';
import type { ActivityView } from './viewer.ts';

/** A round as the events `round` and `own-round`. */
export function roundEvents(round: ActRound, act: number): ActivityView {
  const shared = once(() => [message('round', { act, round: round.view() })]);
  return (viewer) =>
    viewer.role === 'student' ? [message('own-round', { act, round: round.ownView(viewer) })] : shared();
}

/** A round of the canvas or Three regions as their released events, `canvas` and `painting`. None on another board. */
export function canvasEvents(
  canvas: ClassCanvas,
  stored: StoredClassroom,
  currentAct: CurrentAct,
): ActivityView {
  const round = canvas.rounds.current;
  if (round === null) return () => [];
  const act = stored.history.number;
  const votesFor = canvasVotes(stored, round.picture.number);
  const sources = { canvas, round, stored };
  const overview = once(() => mergeOverview(sources, currentAct.clusters));
  const regions = regionsViews(sources, currentAct.first.cluster);
  return (viewer) => {
    const votes = votesFor(viewer);
    if (viewer.role !== 'student') {
      const parts = { votes, cellMerge: overview(), ...(regions && { regions: regions.forScreens() }) };
      return [message('canvas', { act, canvas: canvasView(canvas, round, parts) })];
    }
    return [
      ...ownComparisonMessages(stored.history.current, round, viewer.person),
      message('painting', {
        act,
        painting: paintingView(canvas, round, viewer, {
          votes,
          ...ownMergeView(sources, viewer),
          ...(regions && { regions: regions.forStudent(viewer.person) }),
        }),
      }),
    ];
  };
}
