import { canvasView, paintingView } from '../views/canvas-view.ts';
import { canvasVotes } from '../views/canvas-votes.ts';
import { mergeOverview, ownMergeView } from '../views/cell-merge-view.ts';
import { once } from '../views/once.ts';
import { ownComparisonMessages } from '../views/own-comparison.ts';
import { message } from '../views/publisher.ts';
import type { ActivityDeps, ClassActivity, CueOf } from './activity.ts';

/** The rounds of the shared canvas. They are a view of the cluster, so every other activity can cover them. */
export function canvasActivity({
  stored,
  act: currentAct,
  canvas,
}: ActivityDeps): ClassActivity<CueOf<'canvas'>> {
  const { rounds } = canvas;
  return {
    cues: ['canvas'],
    run: (cue, ref) => canvas.run(cue, ref),
    claimOf({ move }) {
      // The result of the round's own prediction is part of the reveal.
      const needsWall =
        move === 'reveal'
          ? !rounds.isPredictionShown
          : move === 'merge' || move === 'compare' || move === 'drop-out';
      return needsWall ? 'cluster' : null;
    },
    resume: () => rounds.reconcile(),
    partitionChanged: () => rounds.reconcile(),
    tick: (cluster, now) => canvas.tick(cluster, now),
    view() {
      const [round, act] = [rounds.current, stored.history.number];
      if (round === null) return () => [];
      const votesFor = canvasVotes(stored, round.picture.number);
      const sources = { canvas, round, stored };
      const overview = once(() => mergeOverview(sources, currentAct.clusters));
      return (viewer) => {
        const votes = votesFor(viewer);
        if (viewer.role !== 'student')
          return [
            message('canvas', { act, canvas: canvasView(canvas, round, { votes, cellMerge: overview() }) }),
          ];
        return [
          ...ownComparisonMessages(stored.history.current, round, viewer.person),
          message('painting', {
            act,
            painting: paintingView(canvas, round, viewer, { votes, ...ownMergeView(sources, viewer) }),
          }),
        ];
      };
    },
  };
}
