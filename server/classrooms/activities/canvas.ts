import { canvasView, paintingView } from '../views/canvas-view.ts';
import { message } from '../views/publisher.ts';
import type { ActivityDeps, ClassActivity, CueOf } from './activity.ts';

/** The rounds of the shared canvas. They are a view of the cluster, so every other activity can cover them. */
export function canvasActivity({ stored, canvas }: ActivityDeps): ClassActivity<CueOf<'canvas'>> {
  const { rounds, comparisons } = canvas;
  return {
    cues: ['canvas'],
    run(cue) {
      if (cue.move === 'compare') comparisons.allowRetry();
      return rounds.run(cue);
    },
    claimOf({ move }) {
      // The result of the round's own prediction is part of the reveal.
      const needsWall =
        move === 'reveal' ? !rounds.isPredictionShown : move === 'merge' || move === 'compare';
      return needsWall ? 'cluster' : null;
    },
    resume: () => rounds.reconcile(),
    partitionChanged: () => rounds.reconcile(),
    tick: (cluster, now) => canvas.tick(cluster, now),
    view() {
      const [round, act] = [rounds.current, stored.history.number];
      if (round === null) return () => [];
      return (viewer) => [
        viewer.role === 'student'
          ? message('painting', { act, painting: paintingView(canvas, round, viewer) })
          : message('canvas', { act, canvas: canvasView(canvas, round) }),
      ];
    },
  };
}
