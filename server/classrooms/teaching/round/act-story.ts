import type { ActChapter, OwnPart } from '#shared/story/model.ts';
import type { RoundScope } from '#shared/story/round-scope.ts';
import type { RunSource } from '#shared/story/run-chapters.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { Act, NodeAddress } from '../../state/classroom-state.ts';
import type { StoredClassroom } from '../../state/stored-classroom.ts';

/** What a story is made from. */
export type StorySources = {
  readonly stored: Pick<
    StoredClassroom,
    'sequence' | 'history' | 'questions' | 'roster' | 'meetings' | 'marking'
  >;
  readonly isOver: boolean;
  readonly runOf: (recording: string) => RunSource;
};

/** `number`: the act's. */
export type ActSources = StorySources & { readonly act: Act; readonly number: number };

export type OwnParts = (person: PersonId, place: NodeAddress) => Partial<OwnPart>;

/** How the class's story tells an act on one board. It has nobody's name, and nothing that is not revealed yet. */
export interface ActStory {
  /** Each cluster has chapters of its own. Otherwise the story shows the first cluster of each system. */
  readonly showsEveryCluster?: boolean;
  /** Whether a recording has to be replayed for its chapters. `isRunning`: the act can still go on. */
  needsReview(act: Act, recording: string, isRunning: boolean): boolean;
  /** `runs`: the clusters that are shown. `hasQuestions`: the act needs a chapter for them, even if nobody played. */
  chapters(
    sources: ActSources,
    runs: readonly [RunSource, ...RunSource[]],
    hasQuestions: boolean,
  ): ActChapter[];
  /** Whether it has stored a reveal's results. */
  hasResults(act: Act): boolean;
  /** Called once for each chapter, so that a student's part costs the same in a class of any size. `index`: within the act. */
  ownParts?(sources: ActSources, chapter: ActChapter, index: number): OwnParts;
  /** For a board whose chapters are not rounds: which of a recording's requests are revealed. Null if none is. */
  scopeOf?(sources: ActSources, recording: string): RoundScope | null;
  /** The numbers of the pictures that the teacher has hidden. */
  hiddenPictures?(act: Act): number[];
}
