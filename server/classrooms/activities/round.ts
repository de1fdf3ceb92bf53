import { isPredictionShown } from '../teaching/round/canvas/canvas-rounds.ts';
import { WaitSkipper } from '../teaching/round/wait-skipper.ts';
import type { ActivityDeps, ClassActivity, CueOf } from './activity.ts';
import { canvasEvents, runCanvasCue } from './canvas-protocol.ts';
import { roundEvents, runRoundCue } from './round-protocol.ts';

/** The rounds, on any board. They are a view of the cluster, so every other activity can cover them. */
export function roundActivity({
  stored,
  act: currentAct,
  rounds,
}: ActivityDeps): ClassActivity<CueOf<'canvas' | 'round' | 'skip-wait'>> {
  const skipper = new WaitSkipper(currentAct, () => rounds()?.isCatchingUp === true);
  const reconcile = async (): Promise<void> => rounds()?.reconcile();
  return {
    cues: ['canvas', 'round', 'skip-wait'],
    async run(cue, ref) {
      rounds()?.noteAction();
      if (cue.kind === 'skip-wait') return skipper.start();
      return cue.kind === 'canvas' ? runCanvasCue(rounds(), cue, ref) : runRoundCue(rounds(), cue, ref);
    },
    claimOf(cue) {
      const move = 'move' in cue ? cue.move : null;
      // The result of the round's own prediction is part of the reveal.
      const needsWall =
        move === 'reveal'
          ? !isPredictionShown(stored)
          : ['merge', 'compare', 'drop-out', 'next-task', 'show-plans'].some((one) => one === move);
      return needsWall ? 'cluster' : null;
    },
    applied: (cluster, entries) => rounds()?.noteEntries(cluster, entries),
    resume: reconcile,
    partitionChanged: reconcile,
    tick(cluster, now) {
      if (cluster === currentAct.first.cluster) skipper.stopIfDone();
      rounds()?.tick(cluster, now);
    },
    view: () => roundEvents(rounds()) ?? canvasEvents(rounds()) ?? (() => []),
  };
}
