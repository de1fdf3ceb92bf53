import { allGrades, predictionFacts } from '#shared/teaching/questions/question-results.ts';
import type { LookBackCue, PastStep } from '#shared/wire/round-steps.ts';
import { once } from '#server/base/once.ts';
import type { ShownStep } from '../teaching/round/look-back.ts';
import { changesNetwork } from '../teaching/round/step-log.ts';
import { message, type Message } from '../views/publisher.ts';
import { watcherQuestion } from '../views/question-view.ts';
import type { ActivityDeps, ClassActivity } from './activity.ts';

/** A round's named steps, and an earlier one on the wall. That gives way to whatever else happens. */
export function lookBackActivity({
  stored,
  act,
  lookBack,
  slowMotions,
}: ActivityDeps): ClassActivity<LookBackCue> {
  function questionView({ question }: ShownStep): PastStep['question'] {
    if (question === null) return null;
    const { asked } = question;
    const prediction = predictionFacts(asked, asked.is === 'graded' ? allGrades(asked) : []);
    return {
      ...watcherQuestion(question, stored, act.clusters, false),
      ...(prediction && { prediction }),
    };
  }

  function pastMessage(): Message {
    const { number } = stored.history;
    const { shown } = lookBack;
    if (shown === null) return message('look-back', { act: number, past: null });
    const past = { ...shown, question: questionView(shown) };
    // The cluster's state is large, and its moment identifies it.
    const key = JSON.stringify([number, { ...past, header: null, state: null }]);
    return message('look-back', { act: number, past }, key);
  }

  return {
    cues: ['look-back'],
    async run(cue) {
      const result = await lookBack.run(cue);
      if (result.ok && cue.step !== null) slowMotions.stop();
      return result;
    },
    giveWay: () => Promise.resolve(lookBack.stop()),
    applied(_, entries) {
      if (entries.some(changesNetwork)) lookBack.stop();
    },
    view() {
      if (stored.history.current.lesson !== null) return () => [];
      const steps = once(() => message('steps', { act: stored.history.number, steps: lookBack.steps }));
      const past = once(pastMessage);
      return ({ role }) => (role === 'student' ? [] : role === 'screen' ? [past(), steps()] : [steps()]);
    },
  };
}
