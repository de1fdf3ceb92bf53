import { lookUp } from '#shared/base/table.ts';
import type { RoundBoardId } from '#shared/boards/boards.ts';
import { isRoundOn, type Round } from '#shared/boards/stored-round.ts';
import { chapterBase, freePlayChapter } from '#shared/story/run-chapters.ts';
import type { Act } from '../../state/classroom-state.ts';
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
    chapters({ act }, [first], hasQuestions) {
      const contents = first.state === 'gone' ? [] : contentsOf(act);
      if (contents.length === 0) return hasQuestions ? [freePlayChapter(first, null)] : [];
      const base = { ...chapterBase(first), kind: 'board', board, setup: act.setup ?? null } as const;
      const round = roundOf(act);
      return contents.map((content, i) => {
        const scope = round === undefined ? null : story.scopeOf(round, i);
        return { ...base, id: `${base.id}-${i + 1}`, content, scope };
      });
    },
    hasResults: (act) => contentsOf(act).length > 0,
    ownParts({ act }, _chapter, index) {
      const round = roundOf(act);
      const senderNodes = (round && story.senderNodes(round, index)) ?? {};
      return (person, place) => ({
        node: lookUp(senderNodes, person) ?? place.node,
        content: round && story.ownPart(round, index, person, place),
      });
    },
  };
}
