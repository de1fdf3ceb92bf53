import { OTHER_ROUND } from '../teaching/round/refusals.ts';
import { WaitSkipper } from '../teaching/round/wait-skipper.ts';
import { canvasView, paintingView } from '../views/canvas-view.ts';
import { canvasVotes } from '../views/canvas-votes.ts';
import { mergeOverview, ownMergeView } from '../views/cell-merge-view.ts';
import { once } from '../views/once.ts';
import { ownComparisonMessages } from '../views/own-comparison.ts';
import { message } from '../views/publisher.ts';
import { regionsViews } from '../views/regions-view.ts';
import type { ActivityDeps, ClassActivity, CueOf } from './activity.ts';

/** The rounds, on any board. They are a view of the cluster, so every other activity can cover them. */
export function roundActivity({
  stored,
  act: currentAct,
  canvas,
  round: actRound,
}: ActivityDeps): ClassActivity<CueOf<'canvas' | 'round' | 'skip-wait'>> {
  const { rounds } = canvas;
  const skipper = new WaitSkipper(
    currentAct,
    () => actRound()?.isCatchingUp ?? (rounds.current !== null && rounds.isCatchingUp),
  );
  const reconcile = (): Promise<void> => (actRound() ?? rounds).reconcile();
  return {
    cues: ['canvas', 'round', 'skip-wait'],
    async run(cue, ref) {
      if (cue.kind === 'skip-wait') return skipper.start();
      return cue.kind === 'canvas' ? canvas.run(cue, ref) : (actRound()?.run(cue) ?? OTHER_ROUND);
    },
    claimOf(cue) {
      const move = 'move' in cue ? cue.move : null;
      // The result of the round's own prediction is part of the reveal.
      const needsWall =
        move === 'reveal'
          ? !rounds.isPredictionShown
          : ['merge', 'compare', 'drop-out', 'next-task', 'show-plans'].some((one) => one === move);
      return needsWall ? 'cluster' : null;
    },
    resume: reconcile,
    partitionChanged: reconcile,
    tick(cluster, now) {
      if (cluster === currentAct.first.cluster) skipper.stopIfDone();
      (actRound() ?? canvas).tick(cluster, now);
    },
    view() {
      const [onBoard, act] = [actRound(), stored.history.number];
      if (onBoard !== null) {
        const shared = once(() => [message('round', { act, round: onBoard.view() })]);
        return (viewer) =>
          viewer.role === 'student'
            ? [message('own-round', { act, round: onBoard.ownView(viewer) })]
            : shared();
      }
      const round = rounds.current;
      if (round === null) return () => [];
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
    },
  };
}
