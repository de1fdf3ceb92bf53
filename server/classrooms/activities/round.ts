import { OTHER_ROUND } from '../teaching/round/refusals.ts';
import type { RoundHost } from '../teaching/round/round-host.ts';
import { WaitSkipper } from '../teaching/round/wait-skipper.ts';
import { canvasEvents, roundEvents } from '../views/round-views.ts';
import type { ActivityDeps, ClassActivity, CueOf } from './activity.ts';

/** The rounds, on any board. They are a view of the cluster, so every other activity can cover them. */
export function roundActivity({
  stored,
  act: currentAct,
  canvas,
  round: actRound,
}: ActivityDeps): ClassActivity<CueOf<'canvas' | 'round' | 'skip-wait'>> {
  // In a lesson, the canvas has no round and does nothing.
  const host = (): RoundHost => actRound() ?? canvas;
  const skipper = new WaitSkipper(currentAct, () => host().isCatchingUp);
  const reconcile = (): Promise<void> => host().reconcile();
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
          ? !canvas.rounds.isPredictionShown
          : ['merge', 'compare', 'drop-out', 'next-task', 'show-plans'].some((one) => one === move);
      return needsWall ? 'cluster' : null;
    },
    resume: reconcile,
    partitionChanged: reconcile,
    tick(cluster, now) {
      if (cluster === currentAct.first.cluster) skipper.stopIfDone();
      host().tick(cluster, now);
    },
    view() {
      const round = actRound();
      return round === null
        ? canvasEvents(canvas, stored, currentAct)
        : roundEvents(round, stored.history.number);
    },
  };
}
