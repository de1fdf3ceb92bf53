import type { ActChapter } from '#shared/story/model.ts';
import type { MeetingEnding } from '#shared/wire/meeting-ending.ts';
import { isKeyShown } from '../state/marks/answer-key.ts';
import type { StorySources } from '../teaching/round/act-story.ts';
import { storedChaptersOf } from './ending-view.ts';
import { marksTable } from './marks/marks-table.ts';
import { answeredQuestionsOf } from './overview/answered-questions.ts';
import { mostMissed } from './overview/question-scores.ts';
import { pastQuestions } from './past-questions.ts';

/** What the meeting that ends at `now` has shown. It reads all marks, so compute it only once. */
export function meetingEndingOf(stored: StorySources['stored'], now: number): MeetingEnding {
  const { history, sequence } = stored;
  const { entries, since } = sequence.meetingAt(now);
  const chapters = storedChaptersOf(stored).filter(hasResult);
  const results = entries.flatMap(({ id }) => chapters.filter((chapter) => chapter.entries?.includes(id)));

  // A lesson or an open vote can last from one meeting to the next, so the time of the answers decides.
  const columns = answeredQuestionsOf(stored, marksTable(stored, stored.marking.current)).filter(
    ({ asked }) => isKeyShown(asked) && asked.sittings?.some(({ at }) => at >= since) === true,
  );
  const [missed] = mostMissed(columns, pastQuestions(stored, { is: 'anybody' }), history);
  return {
    result: results.findLast(({ kind }) => kind === 'comparison') ?? results.at(-1) ?? null,
    missed:
      missed === undefined
        ? null
        : { question: missed.question, answered: missed.answered, right: missed.right },
  };
}

/** Free play has no result without its recording. */
function hasResult(chapter: ActChapter): boolean {
  if (chapter.kind === 'lesson') return chapter.learned !== null;
  return chapter.kind === 'round'
    ? chapter.round !== null && chapter.isLeftInCut !== true
    : chapter.kind !== 'free-play';
}
