import { inLessonLanguage } from '#shared/teaching/translation/lesson-scope.ts';
import { activityMessages } from '../views/activity-view.ts';
import { once } from '#server/base/once.ts';
import { presenterNotes } from '../views/presenter-view.ts';
import { message, type Message } from '../views/publisher.ts';
import { pointRuleOf } from '../views/live-marks.ts';
import { slideView, type SlideSources } from '../views/slide-view.ts';
import { decidingMessages, extraTimeMessage, turnMessages } from '../views/turn-view.ts';
import type { ActivityView, StudentViewer, Viewer } from '../views/viewer.ts';
import type { ActivityDeps, ClassActivity, CueOf } from './activity.ts';

const CUES = ['slide', 'what-if', 'lesson-language'] as const;
type OwnCue = CueOf<(typeof CUES)[number]>;

/** A lesson has an act to itself, so it starts with a clear screen and never gives way: a poll only covers it. */
export function lessonActivity(deps: ActivityDeps): ClassActivity<OwnCue> {
  const { lessons } = deps;
  return {
    cues: CUES,
    run(cue, ref) {
      if (cue.kind === 'lesson-language') return lessons.chooseLanguage(cue);
      return cue.kind === 'slide' ? lessons.press(cue, ref) : lessons.whatIf(cue);
    },
    resume() {
      lessons.start();
      return Promise.resolve();
    },
    clusterAdded: (cluster) => lessons.driver?.add(cluster),
    applied: (cluster, entries) => lessons.driver?.applied(cluster, entries),
    tick: (cluster) => lessons.driver?.tick(cluster),
    stop: () => lessons.stop(),
    view: () => lessonView(deps),
  };
}

function lessonView({ stored, act, lessons, wallClusters }: ActivityDeps): ActivityView {
  const { roster, questions } = stored;
  const driver = act.ended ? null : lessons.driver;
  const poll = questions.shown?.asked.role === null ? questions.shown.asked.question : null;
  const sources: Omit<SlideSources, 'driver'> = {
    roster,
    poll,
    chosen: wallClusters()[0] ?? null,
    pointRuleOf: (asked) =>
      pointRuleOf(stored.marking.current, {
        index: questions.current.asked.findLastIndex(({ ref }) => ref === asked.ref),
        asked,
      }),
  };
  const slide = once(() => driver && slideView({ ...sources, driver }));
  // A case is not in the `question` event, so it is no reason to send every phone its activity again.
  const phonePoll = questions.shown?.asked.practice === undefined ? poll : null;
  const activityOf = once(() => driver && activityMessages(driver, stored, phonePoll));

  function studentMessages({ cluster, person, node }: StudentViewer): Message[] {
    const player = driver?.playerOf(cluster.id) ?? null;
    const student = player && { person, node, player, clusters: roster.clustersOf(person) };
    const activity = (student && activityOf()?.(student)) ?? message('activity', { activity: null });
    return [activity, ...turnMessages(stored, lessons.driver, cluster, node)];
  }

  function messagesFor(viewer: Viewer): Message[] {
    if (viewer.role === 'student') return studentMessages(viewer);
    if (viewer.role === 'screen') return [message('slide', { slide: slide(), notes: null })];
    const notes = driver === null || slide() === null ? null : presenterNotes(driver, stored);
    const deciding = decidingMessages(stored, act.clusters);
    const extraTime = driver !== null || deciding.length > 0 ? [extraTimeMessage(roster)] : [];
    const languages = message('lesson-languages', {
      offered: driver?.languages.offered ?? [],
      chosen: stored.wall.current.lessonLanguage ?? null,
    });
    return [...deciding, ...extraTime, languages, message('slide', { slide: slide(), notes })];
  }

  const lesson = lessons.driver?.plan.lesson;
  return lesson === undefined ? messagesFor : (viewer) => inLessonLanguage(lesson, () => messagesFor(viewer));
}
