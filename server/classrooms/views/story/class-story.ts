import { closingVotesOf } from '#shared/boards/canvas/votes.ts';
import { findRegionsSetup } from '#shared/boards/canvas/regions/setups.ts';
import { recordOf } from '#shared/boards/canvas/regions/task-records.ts';
import { isPictureHidden, LOBBY } from '#shared/boards/canvas/round.ts';
import type { Chapter, ComparisonChapter, LessonChapter, RoundChapter } from '#shared/story/model.ts';
import {
  chapterBase,
  freePlayChapter,
  roundChapters,
  unplayedRound,
  type RunSource,
} from '#shared/story/run-chapters.ts';
import { voteResults } from '#shared/teaching/questions/question-results.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { headlineOf } from '#shared/teaching/slide-text.ts';
import type { LearnedLesson } from '#shared/wire/ending.ts';
import type { PastQuestion } from '#shared/wire/past-question.ts';
import type { Act, ActLesson } from '../../state/classroom-state.ts';
import { canvasVotes } from '../canvas-votes.ts';
import { pastQuestions } from '../past-questions.ts';
import { boardStoryOf, roundsIn, shownRecordings, type StorySources } from './sources.ts';

/** A class's chapters, from its file and from what is known of its recordings. */
export function chaptersOf(sources: StorySources): Chapter[] {
  const { history, questions } = sources.stored;
  const closed = pastQuestions(sources.stored, { is: 'instructor', names: false });
  const areVotesShown = ({ number, about }: PastQuestion): boolean =>
    about !== undefined || ['revealed', 'graded'].includes(questions.current.asked[number - 1]?.is ?? '');
  return history.all.flatMap((_, index) => {
    const asked = closed.filter(({ act }) => act === index + 1);
    return withQuestions(
      actChapters(sources, index + 1, asked.length > 0),
      asked.filter(areVotesShown),
      sources,
    );
  });
}

function actChapters(sources: StorySources, number: number, hasQuestions: boolean): Chapter[] {
  const act = sources.stored.history.all[number - 1];
  if (act === undefined) return [];
  const runs = shownRecordings(act).map(sources.runOf);
  const [first] = runs;
  if (first === undefined) return [];
  if (act.lesson !== null) {
    const isUntouched =
      !hasQuestions && (first.review?.isIdle ?? act.results?.every(({ isIdle }) => isIdle === true));
    return isUntouched === true ? [] : [lessonChapter(sources, number, act.lesson, first)];
  }
  const story = boardStoryOf(act);
  if (story !== null) {
    const { round, setup = null } = act;
    const contents = round === undefined || first.state === 'gone' ? [] : story.chapters(round);
    if (round === undefined || contents.length === 0)
      return hasQuestions ? [freePlayChapter(first, null)] : [];
    const base = { ...chapterBase(first), kind: 'board', board: round.board, setup } as const;
    return contents.map((content, i) => ({ ...base, id: `${base.id}-${i + 1}`, content }));
  }
  if (act.canvas !== undefined) {
    const rounds = runs.flatMap((run) => clusterRounds(sources, act, run, runs.length > 1));
    const chapters = [...withTasks(rounds, act), ...comparisonChapter(sources, number, first)];
    // A prediction or a poll may be all that has happened.
    return chapters.length === 0 && hasQuestions ? withTasks([unplayedRound(first, false)], act) : chapters;
  }
  return runs.flatMap((run) => {
    const result = act.results?.find(({ recording }) => recording === run.recording);
    if ((result?.isIdle ?? run.review?.isIdle) === true && !hasQuestions) return [];
    const totals = result && {
      clusters: result.clusters,
      writes: result.writes,
      conflicts: result.conflicts,
    };
    return freePlayChapter(run, totals ?? null, act.round);
  });
}

/** A cluster's rounds. The drop-out step is told with the last one, or by itself. */
function clusterRounds(
  sources: StorySources,
  act: Act,
  run: RunSource,
  hasNeighbours: boolean,
): RoundChapter[] {
  const chapters = roundChapters(run, roundsIn(sources, act, run), hasNeighbours);
  const record = act.dropOuts?.find(({ cluster }) => cluster === run.recording);
  if (record === undefined || run.state === 'gone') return chapters;
  const { cluster: _, ...dropOut } = record;
  return [...chapters.slice(0, -1), { ...(chapters.at(-1) ?? unplayedRound(run, hasNeighbours)), dropOut }];
}

/** In Three regions, each round is an attempt at a task, or a free one. */
function withTasks(chapters: readonly RoundChapter[], act: Act): RoundChapter[] {
  const setup = findRegionsSetup(act.setup);
  if (setup === null) return [...chapters];
  const records = chapters.map(({ round }) => recordOf(act.tasks, round?.picture.number ?? -1));
  return chapters.map((chapter, index) => {
    const record = records[index];
    const attempt = records.slice(0, index + 1).filter((earlier) => earlier?.id === record?.id).length;
    const task = record && { id: record.id, counts: record.counts, outcomes: record.outcomes };
    return { ...chapter, setup: setup.id, attempt, ...(task && { task }) };
  });
}

function lessonChapter(
  { stored }: StorySources,
  act: number,
  lesson: ActLesson,
  run: RunSource,
): LessonChapter {
  const { asked } = stored.questions.current;
  const graded = (kind: 'prediction' | 'apply'): AskedQuestion | undefined =>
    asked.find(({ role, is }) => role?.act === act && role.kind === kind && is === 'graded');
  const scoresOf = (question: AskedQuestion): LearnedLesson['prediction'] =>
    voteResults(question, (person) => stored.roster.clustersOf(person)).map(({ right, voters }) => ({
      right,
      voters,
    }));
  const [prediction, apply] = [graded('prediction'), graded('apply')];
  const { id, title, term = null, definition = null, takeaway = null } = lesson;
  return {
    ...chapterBase(run),
    kind: 'lesson',
    lesson: id,
    title,
    moments: run.review?.moments ?? [],
    stills: run.review?.stills ?? [],
    prediction: prediction === undefined ? null : asked.indexOf(prediction) + 1,
    learned:
      prediction === undefined
        ? null
        : {
            title,
            question: prediction.question.text,
            answer: headlineOf({ words: lesson }, prediction),
            term,
            definition,
            takeaway,
            prediction: scoresOf(prediction),
            apply: apply === undefined ? null : (scoresOf(apply).at(-1) ?? null),
          },
  };
}

function comparisonChapter(
  { stored, isOver }: StorySources,
  number: number,
  run: RunSource,
): ComparisonChapter[] {
  const { comparison, canvas = LOBBY } = stored.history.all[number - 1] ?? {};
  if (comparison === undefined) return [];
  const { picture } = comparison;
  // After the last round it is computed ahead of its moment.
  const isAhead = canvas.picture.number === picture.number && canvas.phase !== 'compare';
  if (isAhead && !isOver && number === stored.history.number) return [];
  const isHidden = isPictureHidden(canvas, picture.number) || run.state === 'gone';
  const runs = comparison.runs.map((one) =>
    isHidden ? { ...one, colours: [], lostCells: [], errorCells: [] } : one,
  );
  return [
    {
      ...chapterBase(run),
      id: `${number}-comparison`,
      state: 'ready',
      kind: 'comparison',
      comparison: { ...comparison, runs },
      isHidden,
      choices: closingVotesOf(canvasVotes(stored, picture.number)({ role: 'screen' })).choices,
    },
  ];
}

/** A question about a picture goes to that picture's chapters, and any other to the act's first. */
function withQuestions(
  chapters: readonly Chapter[],
  questions: readonly PastQuestion[],
  { stored }: StorySources,
): Chapter[] {
  const belongsTo = (chapter: Chapter, { number, about }: PastQuestion): boolean => {
    const { topic } = stored.questions.current.asked[number - 1]?.question ?? {};
    if (topic === undefined || !('picture' in topic)) return chapter === chapters[0];
    if (about === 'seats' || about === 'drawing')
      return chapter.kind === 'comparison' && chapter.comparison.picture.number === topic.picture;
    return chapter.kind === 'round' && (chapter.round?.picture.number ?? topic.picture) === topic.picture;
  };
  return chapters.map((chapter) => ({
    ...chapter,
    questions: questions.filter((one) => belongsTo(chapter, one)),
  }));
}
