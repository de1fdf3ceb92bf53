import type { SlowMotionCue, SlowMotionView } from '#shared/wire/slow-motion.ts';
import { once } from '#server/base/once.ts';
import { message } from '../views/publisher.ts';
import type { ActivityDeps, ClassActivity } from './activity.ts';

/** A revealed request in slow motion. It is shown over the result. Another activity ends it, unless that only covers it. */
export function slowMotionActivity({
  stored,
  slowMotions,
  lookBack,
}: ActivityDeps): ClassActivity<SlowMotionCue> {
  let isCovered = false;

  function currentView(): SlowMotionView | null {
    const { view } = slowMotions;
    const { shown } = stored.questions;
    // A round's own questions have a topic.
    const isBeneathPoll = isCovered && shown !== null && shown.asked.question.topic === undefined;
    return view !== null && isBeneathPoll ? { ...view, shown: null } : view;
  }

  return {
    cues: ['slow-motion', 'slow-motion-step', 'slow-motion-pace'],
    async run(cue) {
      const result = await slowMotions.run(cue);
      if (result.ok && cue.kind === 'slow-motion') {
        isCovered = false;
        lookBack.stop();
      }
      return result;
    },
    giveWay(claim) {
      isCovered = claim === 'cover';
      return Promise.resolve(isCovered ? slowMotions.pause() : slowMotions.stop());
    },
    tick: (_, now) => slowMotions.tick(now),
    view() {
      if (stored.history.current.lesson !== null) return () => [];
      const shared = once(() => [
        message('slow-motion', { act: stored.history.number, slowMotion: currentView() }),
      ]);
      return ({ role }) => (role === 'student' ? [] : shared());
    },
  };
}
