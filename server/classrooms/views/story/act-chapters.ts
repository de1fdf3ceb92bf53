import { momentExplanations, withoutReasons } from '#shared/story/lesson-stills.ts';
import type { ActChapter, LessonChapter } from '#shared/story/model.ts';
import { chapterBase, type RunSource } from '#shared/story/run-chapters.ts';
import { voteResults } from '#shared/teaching/questions/question-results.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { headlineOf, isUnexpectedResult } from '#shared/teaching/slide-text.ts';
import { inScope } from '#shared/text/scope.ts';
import type { LearnedLesson } from '#shared/wire/ending.ts';
import type { PastQuestion } from '#shared/wire/past-question.ts';
import { planOf } from '#shared/teaching/planning/plan.ts';
import type { LessonPosition } from '#shared/teaching/progress/lesson-progress.ts';
import { isLessonFinished } from '../../state/plan/act-parts.ts';
import type { ActLesson } from '../../state/classroom-state.ts';
import type { StorySources } from '../../teaching/round/act-story.ts';
import { storyOf } from '../../teaching/round/boards.ts';
import { isActEntry, withEntries } from './chapter-entries.ts';
import { shownRecordings } from './sources.ts';

/** The rounds, lesson and comparison of one act. `questions`: the closed ones that these have asked. */
export function actChaptersOf(
  sources: StorySources,
  number: number,
  questions: readonly PastQuestion[],
): ActChapter[] {
  const { stored } = sources;
  const entries = stored.sequence.entries.filter(({ act }) => act === number).filter(isActEntry);
  const chapters = withEntries(playedChapters(sources, number, questions.length > 0), entries);
  const shown = questions.filter((question) => areVotesShown(stored, question));
  const isTold = (chapter: ActChapter): boolean => {
    if (chapter.entries?.length !== 0) return true;
    // A comparison is computed ahead. Without an entry, only the ending of the whole class shows it.
    if (chapter.kind === 'comparison') return entries.length === 0 || number === stored.history.number;
    return questions.length > 0 || wasPlayed(chapter, sources);
  };
  return withQuestions(chapters.filter(isTold), shown, sources);
}

export function areVotesShown(
  { questions }: StorySources['stored'],
  { number, about }: PastQuestion,
): boolean {
  return (
    about !== undefined || ['revealed', 'graded'].includes(questions.current.asked[number - 1]?.is ?? '')
  );
}

/** Without an entry, a chapter needs proof: the cluster in which students wait also has a recording. */
function wasPlayed(chapter: ActChapter, { stored, runOf }: StorySources): boolean {
  if (chapter.kind === 'round')
    return chapter.round !== null || chapter.dropOut !== undefined || chapter.isLeftInCut === true;
  if (chapter.kind === 'board') return true;
  const { results } = stored.history.all[chapter.act - 1] ?? {};
  return results?.some(({ isIdle }) => isIdle !== true) ?? runOf(chapter.recording).review?.isIdle === false;
}

function playedChapters(sources: StorySources, number: number, hasQuestions: boolean): ActChapter[] {
  const act = sources.stored.history.all[number - 1];
  if (act === undefined) return [];
  const [first, ...others] = shownRecordings(act).map(sources.runOf);
  if (first === undefined) return [];
  if (act.lesson !== null) {
    const isUntouched =
      !hasQuestions && (first.review?.isIdle ?? act.results?.every(({ isIdle }) => isIdle === true));
    return isUntouched === true ? [] : [lessonChapter(sources, number, act.lesson, first)];
  }
  return storyOf(act).chapters({ ...sources, act, number }, [first, ...others], hasQuestions);
}

function lessonChapter(
  { stored }: StorySources,
  act: number,
  lesson: ActLesson,
  run: RunSource,
): LessonChapter {
  const { questions } = stored;
  const indexOfGraded = (kind: 'prediction' | 'apply'): number =>
    questions.current.asked.findIndex(
      ({ role, is }) => role?.act === act && role.kind === kind && is === 'graded',
    );
  const graded = (kind: 'prediction' | 'apply'): AskedQuestion | undefined =>
    questions.judged(indexOfGraded(kind)) ?? undefined;
  const scoresOf = (question: AskedQuestion): LearnedLesson['prediction'] => {
    const counted = { ...question, votes: stored.roster.countedVotes(question) };
    const results = voteResults(counted, (person) => stored.roster.clustersOf(person));
    return results.map(({ right, voters }) => ({ right, voters }));
  };
  const [prediction, apply] = [graded('prediction'), graded('apply')];
  const textScope = stored.history.textScopeOf(act);
  const { id, title, sourceTitle } = lesson;
  const moments = run.review?.moments ?? [];
  const { stills = [], resultStill, summaryStill } = run.review?.stills ?? {};
  const position = stored.history.positionOf(act);
  const { term, definition, takeaway } = conclusionsShown(lesson, position);
  const playedScenes = moments.filter(({ kind }) => kind === 'scene').length;
  const explanations = position === null ? [] : momentExplanations(position.lesson, playedScenes);
  return {
    ...chapterBase(run),
    kind: 'lesson',
    lesson: id,
    title,
    ...(sourceTitle !== undefined && { sourceTitle }),
    ...textScope,
    moments,
    stills,
    ...(resultStill && {
      resultStill: isUnexpectedResult(prediction ?? null) ? withoutReasons(resultStill) : resultStill,
    }),
    ...(summaryStill && { summaryStill }),
    ...(explanations.some((explanation) => explanation !== null) && { explanations }),
    prediction: prediction === undefined ? null : indexOfGraded('prediction') + 1,
    learned:
      prediction === undefined
        ? null
        : {
            title,
            ...(textScope.language !== undefined && { language: textScope.language }),
            ...(textScope.lineDigests !== undefined && { lineDigests: textScope.lineDigests }),
            question: prediction.question.text,
            answer: inScope(textScope, () => headlineOf(lesson, prediction)),
            term,
            definition,
            takeaway,
            prediction: scoresOf(prediction),
            apply: apply === undefined ? null : (scoresOf(apply).at(-1) ?? null),
          },
  };
}

/** What an unfinished lesson has yet to say stays out. If its position was not stored, it counts as finished. */
function conclusionsShown(
  { term, definition, takeaway }: ActLesson,
  position: Pick<LessonPosition, 'lesson' | 'reached'> | null,
): Record<'term' | 'definition' | 'takeaway', string | null> {
  const isFinished = position === null || isLessonFinished(position);
  const hasTerm =
    isFinished ||
    planOf(position.lesson).slides.some(
      ({ spec }, index) => spec.kind === 'term' && index <= position.reached,
    );
  return {
    term: hasTerm ? (term ?? null) : null,
    definition: hasTerm ? (definition ?? null) : null,
    takeaway: isFinished ? (takeaway ?? null) : null,
  };
}

/** A question about a picture goes to that picture's chapters, the guide's to the act's first, and any other to its last. */
function withQuestions(
  chapters: readonly ActChapter[],
  questions: readonly PastQuestion[],
  { stored }: StorySources,
): ActChapter[] {
  const belongsTo = (chapter: ActChapter, { number, about }: PastQuestion): boolean => {
    const { topic } = stored.questions.current.asked[number - 1]?.question ?? {};
    if (topic === undefined) return chapter === chapters.at(-1);
    if (!('picture' in topic)) return chapter === chapters[0];
    if (about === 'seats' || about === 'drawing')
      return chapter.kind === 'comparison' && chapter.comparison.picture.number === topic.picture;
    return chapter.kind === 'round' && (chapter.round?.picture.number ?? topic.picture) === topic.picture;
  };
  return chapters.map((chapter) => ({
    ...chapter,
    questions: questions.filter((one) => belongsTo(chapter, one)),
  }));
}
