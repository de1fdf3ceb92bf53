import { sharedMessage } from '../views/publisher.ts';
import { caseMessages, quizMessages } from '../views/quiz-view.ts';
import type { ActivityView } from '../views/viewer.ts';
import type { ActivityDeps, ClassActivity, CueOf } from './activity.ts';

const CUES = ['ask-case', 'ask-again'] as const;
const NO_CASE = sharedMessage('case', { case: null });

/** Questions whose right answer is known from the start. Once they are asked, the poll's cues lead them. */
export function quizActivity(deps: ActivityDeps): ClassActivity<CueOf<(typeof CUES)[number]>> {
  const { quizzes } = deps;
  return {
    cues: CUES,
    run: (cue, ref) =>
      cue.kind === 'ask-case' ? quizzes.askCase(cue, ref) : quizzes.askAgain(cue.question, ref),
    claimOf: () => 'cover',
    resume: () => quizzes.resume(),
    view: () => quizView(deps),
  };
}

function quizView({ stored, act, quizzes }: ActivityDeps): ActivityView {
  const { shownJudged: shown, current } = stored.questions;
  const noCase = current.asked.some(({ practice }) => practice !== undefined) ? [NO_CASE] : [];
  const key = shown?.asked.key;
  if (shown === null || key === undefined || act.ended) return () => noCase;
  const { practice } = shown.asked;
  if (practice !== undefined) {
    const caseFor = caseMessages({ ...shown, key }, practice, stored);
    return (viewer) => [caseFor(viewer)];
  }
  const quizFor = quizMessages({ ...shown, key }, stored, (index) => quizzes.pictureOf(index));
  return (viewer) => [...noCase, quizFor(viewer)];
}
