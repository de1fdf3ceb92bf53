import { isPictureHidden, isRevealed, LOBBY } from '../../../../shared/canvas/round.ts';
import type { RoundSource } from '../../../../shared/story/round.ts';
import { playedRounds, type RunSource } from '../../../../shared/story/run-chapters.ts';
import type { Act } from '../../state/classroom-state.ts';
import type { StoredClassroom } from '../../state/stored-classroom.ts';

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

/** Whether a recording has to be replayed for its chapters. `isRunning`: its act can still go on. */
export function needsReview({ canvas, lesson, rounds }: Act, recording: string, isRunning: boolean): boolean {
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
