import { freePlayChapter } from '#shared/story/run-chapters.ts';
import { isRoundOn } from '#shared/boards/stored-round.ts';
import type { ActStory } from '../act-story.ts';

/** Free play is told from its recordings, with a chapter for each system that somebody used. */
export const plainStory: ActStory = {
  needsReview: () => true,
  chapters: ({ act }, runs, hasQuestions) =>
    runs.flatMap((run) => {
      const result = act.results?.find(({ recording }) => recording === run.recording);
      if ((result?.isIdle ?? run.review?.isIdle) === true && !hasQuestions) return [];
      const totals = result && {
        clusters: result.clusters,
        writes: result.writes,
        conflicts: result.conflicts,
      };
      return freePlayChapter(run, totals ?? null, act.round);
    }),
  scopeOf({ stored, isOver, act, number }, recording) {
    if (isOver || number < stored.history.number) return { board: 'plain', revealedAt: null };
    if (!isRoundOn(act.round, 'plain')) return null;
    const { from, until } = act.round.state;
    const reveal = until[recording] ?? from[recording];
    return reveal === undefined ? null : { board: 'plain', revealedAt: reveal.now };
  },
  hasResults: ({ round }) => isRoundOn(round, 'plain') && round.state.verdicts.length > 0,
};
