import type { TradeOff } from '#shared/analysis/trade-off.ts';
import { isRoundOn, type Round } from '#shared/boards/stored-round.ts';
import { locationOf } from '#shared/classroom/recording-id.ts';
import { canvasSetupOf } from '#shared/boards/canvas/setups.ts';
import { currentEngine } from '#shared/engine/engines.ts';
import type { Header } from '#shared/engine/header.ts';
import { isRevealed } from '#shared/round/phases.ts';
import { isCanvas } from '#shared/workloads/canvas.ts';
import type { Story, ActChapterBase, FreePlayChapter, RecordingState, RoundChapter } from './model.ts';
import type { RunReview } from './review-run.ts';
import { publicRound, type RoundSource } from './round.ts';

/** What is known about one recording. `system` and `workload` are IDs, and empty if even those are lost. */
export type RunSource = {
  readonly recording: string;
  readonly system: string;
  readonly workload: string;
  readonly state: RecordingState;
  /** Null unless it has been replayed. */
  readonly review: RunReview | null;
};

export function chapterBase({ recording, system, state }: RunSource): ActChapterBase {
  const { act, cluster } = locationOf(recording);
  const title = currentEngine.systems.find(({ id }) => id === system)?.title ?? system;
  return { id: `${act}-${cluster}`, act, recording, state, system: title, questions: [] };
}

/** A round's chapter without its strokes. `hasNeighbours`: its act has other clusters. */
export function unplayedRound(run: RunSource, hasNeighbours: boolean): RoundChapter {
  return {
    ...chapterBase(run),
    kind: 'round',
    setup: canvasSetupOf(run)?.id ?? null,
    cluster: hasNeighbours ? locationOf(run.recording).cluster : null,
    attempt: 1,
    round: null,
  };
}

/** A recording that is not ready and has no rounds gets one chapter, which says why. */
export function roundChapters(
  run: RunSource,
  rounds: readonly RoundSource[],
  hasNeighbours: boolean,
): RoundChapter[] {
  const base = unplayedRound(run, hasNeighbours);
  if (rounds.length === 0) return run.state === 'ready' ? [] : [base];
  return rounds.map((source, i) => ({
    ...base,
    id: `${base.id}-${source.record.picture.number}`,
    attempt: i + 1,
    round: publicRound(source),
    ...(source.record.isLeftInCut && { isLeftInCut: true }),
  }));
}

/** `round`: its act's latest. What was revealed in class counts for more than a replay of the whole act. */
export function freePlayChapter(
  run: RunSource,
  totals: FreePlayChapter['totals'],
  round?: Round,
): FreePlayChapter {
  const all = isRoundOn(round, 'plain') ? round.state.verdicts : [];
  const verdicts = all.flatMap(({ cluster, verdict }) => (cluster === run.recording ? verdict : []));
  const isAllRevealed = round !== undefined && verdicts.length > 0 && isRevealed(round.phase);
  return {
    ...chapterBase(run),
    kind: 'free-play',
    workload: currentEngine.workloads.find(({ id }) => id === run.workload)?.title ?? run.workload,
    moments: run.review?.moments ?? [],
    tradeOff: verdicts.findLast(testsEither) ?? (isAllRevealed ? null : (run.review?.tradeOff ?? null)),
    ...(verdicts.length > 0 && { verdicts }),
    totals,
  };
}

function testsEither({ requests, availability, consistency }: TradeOff): boolean {
  return requests > 0 && (availability !== 'untested' || consistency !== 'untested');
}

/** The rounds in which somebody painted and that have a result. */
export function playedRounds(records: RunReview['rounds']): RoundSource['record'][] {
  return records.flatMap(({ result, ...record }) =>
    result === undefined || result.strokes.length === 0 ? [] : { ...record, result },
  );
}

/** The story of a recording without a classroom file, such as an uploaded one. */
export function storyOfRun({ id, system, workload, opened }: Header, review: RunReview): Story {
  const run: RunSource = {
    recording: id,
    system,
    workload,
    state: review.isDamaged ? 'damaged' : 'ready',
    review,
  };
  const rounds = playedRounds(review.rounds).map((record) => ({ record, isHidden: false, cellMerge: null }));
  const chapters = isCanvas(run) ? roundChapters(run, rounds, false) : [freePlayChapter(run, null)];
  return { id, opened, isOver: true, chapters, hiddenPictures: [] };
}
