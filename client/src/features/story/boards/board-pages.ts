import type { Boards, RoundBoardId } from '#shared/boards/boards.ts';
import type { BoardChapter, OwnPart } from '#shared/story/model.ts';
import type { Figure, Question, Section, StoryStep } from '../step.ts';

/** The votes for each choice, and the choices that proved right. */
export type Predictions = { readonly votes: readonly number[]; readonly right: readonly number[] };

/** What the player, the saved story and the class's page show of a round on one board. */
export interface BoardPages<B extends RoundBoardId> {
  /** Words its chapter. `own` is null for a reader who had no seat in it. */
  steps(
    chapter: BoardChapter<B>,
    own: (Omit<OwnPart, 'content'> & { readonly content?: Boards[B]['ownChapter'] }) | null,
    questions: readonly Question[],
  ): Pick<Section, 'steps' | 'outcome'>;
  /** Drawn by the component that the wall revealed it with. */
  result(content: Boards[B]['chapter']): Figure;
  /** Null if the board stores no votes of its own, or none was right. */
  predictions(content: Boards[B]['chapter']): Predictions | null;
  /** The prediction that the board asked itself, without its answer. Null if nobody voted. */
  askedPrediction?(
    content: Boards[B]['chapter'],
    own: Boards[B]['ownChapter'] | undefined,
  ): Pick<StoryStep, 'heading' | 'figure'> | null;
  /** Whether a student has a request for a slow motion. */
  hasRequests(own: Boards[B]['ownChapter']): boolean;
}
