import { locationOf } from '#shared/classroom/recording-id.ts';
import { isActChapter } from '#shared/story/chapter-scope.ts';
import type { ActChapter } from '#shared/story/model.ts';
import type { RunSource } from '#shared/story/run-chapters.ts';
import type { Ending, LearnedLesson, PodiumPlace } from '#shared/wire/ending.ts';
import { lessonKey } from '../state/class-parts.ts';
import { isKeyShown } from '../state/marks/answer-key.ts';
import { resultOf } from '../state/marks/cells.ts';
import { attemptsOf, columnsOf } from '../state/marks/columns.ts';
import { identityOfRow, studentRowsOf } from '../state/marks/rows.ts';
import type { StorySources } from '../teaching/round/act-story.ts';
import type { MarkSources } from './marks/marks-table.ts';
import { chaptersOf } from './story/class-story.ts';

const PODIUM_PLACES = 3;

/** The class's rounds, lessons and comparisons, as far as they need no recording. */
export function storedChaptersOf(stored: StorySources['stored']): ActChapter[] {
  const runOf = (recording: string): RunSource => {
    const { system = '', workload = '' } = stored.history.all[locationOf(recording).act - 1]?.played ?? {};
    return { recording, system, workload, state: 'preparing', review: null };
  };
  return chaptersOf({ stored, isOver: true, runOf }).filter(isActChapter);
}

/** It names nobody unless `withPodium`. */
export function endingView(stored: StorySources['stored'], withPodium: boolean): Ending {
  const chapters = storedChaptersOf(stored);
  // A lesson that reached its result twice counts with its last attempt.
  const lessons = new Map<string, LearnedLesson>();
  for (const chapter of chapters) {
    if (chapter.kind !== 'lesson' || chapter.learned === null) continue;
    const { definition: _definition, ...learned } = chapter.learned;
    lessons.set(lessonKey({ ...chapter, id: chapter.lesson }), learned);
  }
  const last = chapters.at(-1);
  const { number, current } = stored.history;
  const isShown =
    last?.kind === 'comparison' &&
    last.act === number &&
    !last.isHidden &&
    last.comparison.picture.number === current.round?.number;
  return {
    lessons: [...lessons.values()],
    podium: withPodium ? podiumOf(stored) : null,
    ...(isShown && { comparison: last.comparison }),
    ...(isShown && last.paintingSteps && { paintingSteps: last.paintingSteps }),
    ...(isShown && last.choices.length > 0 && { choices: [...last.choices] }),
  };
}

/**
 * The podium counts right last answers to the lessons' questions, whatever earns a point in the marks. Students with
 * equal scores share a place, and nobody is on it without a right answer.
 */
function podiumOf(stored: MarkSources): PodiumPlace[] {
  const { roster } = stored;
  const marking = { ...stored.marking.current, counts: 'last' as const };
  const questions = columnsOf(attemptsOf(stored, marking)).filter(
    ({ asked, isCounted }) =>
      isCounted &&
      isKeyShown(asked) &&
      asked.question.goal === undefined &&
      (asked.role?.kind === 'prediction' || asked.role?.kind === 'apply'),
  );
  const namesByScore = new Map<number, string[]>();
  for (const row of studentRowsOf(roster, marking).all) {
    const { records } = row;
    const current = records.findLast((record) => roster.has(record));
    if (current === undefined) continue;
    const right = questions.filter((column) => resultOf(column, records)?.last.isRight).length;
    const { name } = row.trusted.includes(current) ? identityOfRow(row, roster) : roster.identityOf(current);
    if (right > 0) namesByScore.set(right, [...(namesByScore.get(right) ?? []), name]);
  }
  return [...namesByScore]
    .sort(([a], [b]) => b - a)
    .slice(0, PODIUM_PLACES)
    .map(([right, names]) => ({ right, names }));
}
