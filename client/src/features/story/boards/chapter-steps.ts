import type { Boards, RoundBoardId } from '#shared/boards/boards.ts';
import type { BoardChapter, OwnPart } from '#shared/story/model.ts';
import type { Question, Section } from '../step.ts';

/** Words a board's chapter. `own` is null for a reader who had no seat in it. */
export type ChapterSteps<B extends RoundBoardId> = (
  chapter: BoardChapter<B>,
  own: (Omit<OwnPart, 'content'> & { readonly content?: Boards[B]['ownChapter'] }) | null,
  questions: readonly Question[],
) => Pick<Section, 'steps' | 'outcome'>;
