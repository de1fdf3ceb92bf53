import { lookUp } from '#shared/base/table.ts';
import type { RoundBoardId } from '#shared/boards/boards.ts';
import { isRoundOn, type Round } from '#shared/boards/stored-round.ts';
import type { ActChapter } from '#shared/story/model.ts';
import { chapterBase, freePlayChapter, unplayedRound } from '#shared/story/run-chapters.ts';
import type { Act } from '../../state/classroom-state.ts';
import { senderOf } from '../../state/own-records.ts';
import type { ActStory } from './act-story.ts';
import type { BoardStory } from './board.ts';

/** The story of a board whose stored round has all that its chapters need. */
export function storedStory<B extends RoundBoardId>(board: B, story: BoardStory<B>): ActStory {
  const roundOf = ({ round }: Act): Round<B> | undefined => (isRoundOn(round, board) ? round : undefined);
  const contentsOf = (act: Act): ReturnType<typeof story.chapters> => {
    const round = roundOf(act);
    return round === undefined ? [] : story.chapters(round);
  };
  return {
    needsReview: () => false,
    chapters({ stored, isOver, act }, [first], hasQuestions) {
      const round = roundOf(act);
      const setup = act.setup ?? null;
      const base = { ...chapterBase(first), kind: 'board', board, setup } as const;
      const contents = first.state === 'gone' ? [] : contentsOf(act);
      const chapters = contents.map((content, i): ActChapter => {
        const scope = round === undefined ? null : story.scopeOf(round, i);
        return { ...base, id: `${base.id}-${i + 1}`, content, scope };
      });
      const isLeft = isOver || act !== stored.history.current;
      if (isLeft && round?.phase === 'paint' && first.state !== 'gone') {
        const attempt = chapters.length + 1;
        chapters.push({ ...unplayedRound(first, false), setup, attempt, isLeftInCut: true });
      }
      return chapters.length === 0 && hasQuestions ? [freePlayChapter(first, null)] : chapters;
    },
    hasResults: (act) => contentsOf(act).length > 0,
    ownParts({ act, stored }, chapter, index) {
      if (chapter.kind !== 'board') return () => ({});
      const round = roundOf(act);
      const senderNodes = (round && story.senderNodes(round, index)) ?? {};
      return (person, place) => {
        const sender = senderOf(stored.roster, person, (id) => id in senderNodes);
        return {
          node: lookUp(senderNodes, sender) ?? place.node,
          content: round && story.ownPart(round, index, person, sender),
        };
      };
    },
  };
}
