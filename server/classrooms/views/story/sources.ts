import { isRoundBoard, type RoundBoardId } from '#shared/boards/boards.ts';
import { findSetup } from '#shared/boards/setups.ts';
import { isPictureHidden, LOBBY } from '#shared/boards/canvas/round.ts';
import { isRevealed } from '#shared/round/phases.ts';
import type { RoundSource } from '#shared/story/round.ts';
import { playedRounds, type RunSource } from '#shared/story/run-chapters.ts';
import type { Act } from '../../state/classroom-state.ts';
import type { StoredClassroom } from '../../state/stored-classroom.ts';
import type { BoardStory } from '../../teaching/round/board.ts';
import { moduleOf } from '../../teaching/round/boards.ts';

/** What a story is made from. */
export type StorySources = {
  readonly stored: Pick<StoredClassroom, 'history' | 'questions' | 'roster'>;
  readonly isOver: boolean;
  readonly runOf: (recording: string) => RunSource;
};

/** Every cluster paints its own picture. Of other clusters, the public story shows the first one of each system. */
export function shownRecordings({ clusters, canvas, lesson, results }: Act): readonly string[] {
  if (canvas !== undefined && lesson === null) return clusters;
  return lesson !== null || results === null
    ? clusters.slice(0, 1)
    : results.map(({ recording }) => recording);
}

/** Null unless the act's board tells its own story. */
export function boardStoryOf({ setup }: Act): BoardStory<RoundBoardId> | null {
  const board = findSetup(setup)?.board;
  return board !== undefined && isRoundBoard(board) ? (moduleOf(board).story ?? null) : null;
}

/** Whether a recording has to be replayed for its chapters. `isRunning`: its act can still go on. */
export function needsReview(act: Act, recording: string, isRunning: boolean): boolean {
  const { canvas, lesson, rounds } = act;
  if (boardStoryOf(act) !== null) return false;
  if (canvas === undefined || lesson !== null || rounds === undefined) return true;
  return rounds.some(
    ({ cluster, picture, result }) =>
      cluster === recording &&
      result === undefined &&
      !(isRunning && picture.number === canvas.picture.number),
  );
}

/** A cluster's rounds: those that the class stored at their reveal, and any others that a replay has found. */
export function roundsIn(
  { stored: { history }, isOver }: StorySources,
  act: Act,
  run: RunSource,
): RoundSource[] {
  if (run.state === 'gone') return [];
  const { canvas = LOBBY, rounds = [], cellMerge } = act;
  const isUnrevealed = !isOver && act === history.current && !isRevealed(canvas.phase);
  const stored = playedRounds(rounds.filter(({ cluster }) => cluster === run.recording));
  const replayed = playedRounds(run.review?.rounds ?? []).filter(
    ({ picture: { number } }) =>
      stored.every(({ picture }) => picture.number !== number) &&
      !(isUnrevealed && number === canvas.picture.number),
  );
  return [...stored, ...replayed]
    .sort((a, b) => a.picture.number - b.picture.number)
    .map((record) => ({
      record,
      isHidden: isPictureHidden(canvas, record.picture.number),
      cellMerge: cellMerge?.picture === record.picture.number ? cellMerge : null,
    }));
}
