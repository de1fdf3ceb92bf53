import type { StoryRun, SystemRun } from '#shared/boards/canvas/comparison.ts';
import { withPlayedLeaders } from '#shared/boards/canvas/regions/played-leaders.ts';
import { findRegionsSetup } from '#shared/boards/canvas/regions/setups.ts';
import { recordOf } from '#shared/boards/canvas/regions/task-records.ts';
import { hiddenPicturesOf, isPictureHidden, LOBBY } from '#shared/boards/canvas/round.ts';
import { canvasOf } from '#shared/boards/canvas/stored.ts';
import { closingVotesOf } from '#shared/boards/canvas/votes.ts';
import type { ComparisonChapter, RoundChapter } from '#shared/story/model.ts';
import { chapterBase, roundChapters, unplayedRound, type RunSource } from '#shared/story/run-chapters.ts';
import type { Act } from '../../../../state/classroom-state.ts';
import type { ActSources, ActStory } from '../../act-story.ts';
import { canvasVotes } from '../views/canvas-votes.ts';
import { whatIfViewOf } from '../views/what-if-view.ts';
import { ownParts } from './own-parts.ts';
import { roundsIn } from './played-rounds.ts';

/** A chapter for each picture that a cluster painted, and one for the comparison. */
export const canvasStory: ActStory = {
  showsEveryCluster: true,
  needsReview: ({ round, rounds }, recording, isRunning) =>
    rounds?.some(
      ({ cluster, picture, result }) =>
        cluster === recording && result === undefined && !(isRunning && picture.number === round?.number),
    ) ?? true,
  chapters(sources, runs, hasQuestions) {
    const { act } = sources;
    const rounds = withWhatIf(
      sources,
      runs.flatMap((run) => clusterRounds(sources, run, runs.length > 1)),
    );
    const chapters = [...withTasks(rounds, act), ...comparisonChapter(sources, runs[0])];
    // A prediction may be all that has happened.
    const told =
      chapters.length === 0 && hasQuestions
        ? withTasks(withWhatIf(sources, [unplayedRound(runs[0], false)]), act)
        : chapters;
    const { paintingSteps } = act;
    return told.map((chapter) => ({ ...chapter, ...(paintingSteps && { paintingSteps }) }));
  },
  hasResults: ({ rounds = [] }) => rounds.some(({ result }) => result !== undefined),
  ownParts,
  hiddenPictures: (act) => hiddenPicturesOf(canvasOf(act) ?? LOBBY),
};

/** A cluster's rounds. The drop-out step is told with the last one, or by itself. */
function clusterRounds(sources: ActSources, run: RunSource, hasNeighbours: boolean): RoundChapter[] {
  const chapters = roundChapters(run, roundsIn(sources, run), hasNeighbours);
  const record = sources.act.dropOuts?.find(({ cluster }) => cluster === run.recording);
  if (record === undefined || run.state === 'gone') return chapters;
  const { cluster: _, ...dropOut } = record;
  return [...chapters.slice(0, -1), { ...(chapters.at(-1) ?? unplayedRound(run, hasNeighbours)), dropOut }];
}

function withWhatIf({ stored, act }: ActSources, chapters: readonly RoundChapter[]): RoundChapter[] {
  return chapters.map((chapter) => {
    const whatIf = whatIfViewOf(stored.history.all, act, chapter.round?.picture.number ?? -1);
    return { ...chapter, ...(whatIf && { whatIf }) };
  });
}

/** In Three regions, each round is an attempt at a task, or a free one. */
function withTasks(chapters: readonly RoundChapter[], act: Act): RoundChapter[] {
  const setup = findRegionsSetup(act.setup);
  if (setup === null) return [...chapters];
  const records = chapters.map(({ round }) => recordOf(act.tasks, round?.picture.number ?? -1));
  return chapters.map((chapter, index) => {
    const record = records[index];
    const attempt = records.slice(0, index + 1).filter((earlier) => earlier?.id === record?.id).length;
    const outcomes = record?.outcomes && withPlayedLeaders(record.outcomes, chapter.round?.finding);
    const task = record && { id: record.id, counts: record.counts, outcomes };
    return { ...chapter, setup: setup.id, attempt, ...(task && { task }) };
  });
}

function comparisonChapter({ stored, isOver, act, number }: ActSources, run: RunSource): ComparisonChapter[] {
  const { comparison } = act;
  const canvas = canvasOf(act) ?? LOBBY;
  if (comparison === undefined) return [];
  const { picture } = comparison;
  // After the last round it is computed ahead of its moment.
  const isAhead = canvas.picture.number === picture.number && canvas.phase !== 'compare';
  if (isAhead && !isOver && number === stored.history.number) return [];
  const isHidden = isPictureHidden(canvas, picture.number) || run.state === 'gone';
  const runs = isHidden ? comparison.runs.map(withoutPicture) : comparison.runs;
  return [
    {
      ...chapterBase(run),
      id: `${number}-comparison`,
      state: 'ready',
      kind: 'comparison',
      comparison: { ...comparison, runs },
      isHidden,
      choices: closingVotesOf(canvasVotes(stored, picture.number, null)).choices,
    },
  ];
}

function withoutPicture<Run extends SystemRun>(run: Run): Run & StoryRun {
  return { ...run, colours: [], lostCells: [], errorCells: [], errorCellCount: run.errorCells.length };
}
