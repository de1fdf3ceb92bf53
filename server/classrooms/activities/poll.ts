import type { ServerPayload } from '#shared/wire/events.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import { sharedMessage, type Message } from '../views/publisher.ts';
import { factMessages, studentQuestions, watcherQuestion } from '../views/question-view.ts';
import type { ActivityView } from '../views/viewer.ts';
import type { ActivityDeps, ClassActivity, CueOf } from './activity.ts';

const CUES = ['ask', 'again', 'close', 'reveal', 'grade', 'dismiss'] as const;
type OwnCue = CueOf<(typeof CUES)[number]>;
type QuestionView = NonNullable<ServerPayload<'question'>['question']>;
const NO_QUESTION = sharedMessage('question', { question: null });

/** The question on the screens, whether the teacher's, the guide's or a lesson's. */
export function pollActivity(deps: ActivityDeps): ClassActivity<OwnCue> {
  const { polls, goals, guide } = deps;
  const { questions } = deps.stored;
  return {
    cues: CUES,
    run(cue, ref) {
      if (cue.kind !== 'ask') return polls[cue.kind]();
      const { question, key, interrupts, item } = cue;
      return key === undefined
        ? polls.ask(question, ref, interrupts, {}, item)
        : polls.askWithKey(question, key, ref, interrupts, item);
    },
    claimOf(cue) {
      if (cue.kind !== 'ask') return null;
      return cue.interrupts === true ? 'cover' : 'interrupt';
    },
    tick(_cluster, now) {
      goals.tick(now);
      guide.tick(now);
    },

    /** A question whose answers nobody has seen is only closed, because the cluster may still decide it. */
    async giveWay(claim) {
      // Whatever covers the others is itself the question on the screens.
      if (claim === 'cover') return;
      // A result that is about to appear would cover the new activity.
      await guide.settle();
      const phase = questions.shown?.asked.is;
      if (phase === undefined) return;
      const isFinished = phase === 'revealed' || phase === 'graded';
      await (isFinished || claim === 'exclusive' ? polls.dismiss() : polls.close());
    },

    view: () => pollView(deps),
  };
}

function pollView({ stored, act }: ActivityDeps): ActivityView {
  const shown = stored.questions.shownJudged;
  // A case has an event of its own, because a program that knows only questions could not answer it.
  if (shown === null || shown.asked.practice !== undefined) return () => [NO_QUESTION];
  const studentQuestion = studentQuestions(shown, stored);
  const messagesOf = (question: QuestionView, person: PersonId | null): Message[] => [
    ...factMessages(shown, person, stored.roster),
    sharedMessage('question', { question }),
  ];
  return (viewer) => {
    if (viewer.role !== 'student')
      return messagesOf(watcherQuestion(shown, stored, act.clusters, viewer.role === 'instructor'), null);
    // When the class is over, phones list everything that was asked.
    if (act.ended) return [NO_QUESTION];
    const question = studentQuestion(viewer.person);
    const messages = sharedMessages.get(question) ?? messagesOf(question, viewer.person);
    sharedMessages.set(question, messages);
    return messages;
  };
}

/** Students with the same grade and answer share a question view, so its messages are serialized once. */
const sharedMessages = new WeakMap<QuestionView, Message[]>();
