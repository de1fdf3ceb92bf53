import { message } from '../views/publisher.ts';
import type { ActivityDeps, ClassActivity, CueOf } from './activity.ts';

const CUES = ['challenge', 'challenge-run'] as const;
type OwnCue = CueOf<(typeof CUES)[number]>;

/** A programming challenge. Its results outlast an interruption. */
export function challengeActivity({ stored, act, challenge }: ActivityDeps): ClassActivity<OwnCue> {
  return {
    cues: CUES,
    run: async (cue, ref) =>
      cue.kind === 'challenge' ? challenge.set(cue.setup, ref) : challenge.play(cue.run, cue.step, ref),
    claimOf: (cue) => (cue.kind === 'challenge' && cue.setup !== null ? 'exclusive' : null),

    async giveWay(claim) {
      if (claim !== 'cover' && claim !== 'interrupt') await challenge.end();
    },

    view: () => (viewer) => {
      if (stored.history.all.every((one) => one.challenge === undefined)) return [];
      // A poll covers the challenge.
      const isShown = !act.ended && stored.questions.shown === null;
      return [
        viewer.role === 'student'
          ? message('challenge', { result: isShown ? challenge.resultOf(viewer.person) : null })
          : message('challenge-plot', { plot: isShown ? challenge.plot : null }),
      ];
    },
  };
}
