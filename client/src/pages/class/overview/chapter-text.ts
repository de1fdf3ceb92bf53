import { solutionsOf } from '#shared/boards/canvas/regions/goals.ts';
import { finishedRoundOf } from '#shared/story/chapter-scope.ts';
import type { ActChapter, StoryRound } from '#shared/story/model.ts';
import type { QuestionScore } from '#shared/wire/class-overview.ts';
import { costText, verdictText } from '#client/src/features/boards/canvas/verdict/verdict-text.ts';
import { pagesOf } from '#client/src/features/story/boards/boards.ts';
import { t as storyText } from '#client/src/features/story/messages.ts';
import { isTeachersOwn } from '#client/src/features/story/questions.ts';
import { chapterTitle } from '#client/src/features/story/sections.ts';
import type { Note, Question, Section } from '#client/src/features/story/step.ts';
import { shortTitle } from '#client/src/text/format.ts';
import { t } from '../messages.ts';
import { t as overviewText } from './messages.ts';

/** What stands above a chapter's title. */
export function labelOf({ kind, system }: ActChapter): string {
  if (kind === 'lesson' || kind === 'comparison') return t(kind);
  return kind === 'free-play' ? t('freePlay') : shortTitle(system);
}

/** A chapter's title. One that another of these sections has too is numbered as a further try. */
export function distinctTitleOf(section: Section, all: readonly Section[]): string {
  const nameOf = ({ chapter, title }: Section): string =>
    chapter?.kind === 'round' ? chapterTitle({ ...chapter, attempt: 1 }) : title;
  const tries = all.filter((other) => nameOf(other) === nameOf(section));
  const areDistinct = new Set(tries.map(({ title }) => title)).size === tries.length;
  const attempt = tries.indexOf(section) + 1;
  if (areDistinct) return section.title;
  return attempt === 1 ? nameOf(section) : storyText('title.attempt', { title: nameOf(section), attempt });
}

/** A chapter's result in one sentence, after any notice about its recording. */
export function outcomeOf({ chapter, outcome }: Section): Note[] {
  const problems = outcome.filter(({ kind }) => kind === 'problem');
  const round = finishedRoundOf(chapter);
  if (round !== null) return [...problems, { kind: 'plain', text: harmText(round) }];
  const lead = outcome[problems.length];
  return lead === undefined ? problems : [...problems, { ...lead, kind: 'plain' }];
}

/** The wall leads with what a system kept. Cards side by side compare what each round cost. */
function harmText({ verdict, finding }: StoryRound): string {
  if (verdict.kind === 'disputed') return t('disputed', verdict);
  if (verdict.kind !== 'errors' && verdict.kind !== 'waited') return verdictText(verdict, finding).text;
  return costText(verdict);
}

/** How the class did on a chapter's marked questions, and apart from that on its goals. */
export function scoreLines(chapter: ActChapter, scores: readonly QuestionScore[]): string[] {
  const questions = chapter.questions.filter((one) => !isTeachersOwn(one));
  const own = scores.filter(
    ({ number, answered }) => answered > 0 && questions.some((question) => question.number === number),
  );
  if (own.length === 0) return [predictionText(chapter) ?? overviewText('score.none')];
  const voted = own.filter(({ isGoal }) => !isGoal);
  const right = voted.reduce((sum, score) => sum + score.right, 0);
  const total = voted.reduce((sum, score) => sum + score.answered, 0);
  const goals = own.filter(({ isGoal }) => isGoal);
  return [
    ...(voted.length === 0
      ? []
      : [overviewText(voted.length === 1 ? 'score.one' : 'score.several', { right, total })]),
    ...goals.map((goal) => overviewText('score.goal', { right: goal.right, total: goal.answered })),
  ];
}

/** What stands above a teacher's own question. */
export function questionLabelOf({ practice, repeats }: Question): string {
  if (repeats !== undefined) return overviewText('askedAgain');
  return overviewText(practice === undefined ? 'question' : 'missed.case');
}

export function questionScoreText({ number }: Question, scores: readonly QuestionScore[]): string {
  const score = scores.find((one) => one.number === number && one.answered > 0);
  if (score === undefined) return overviewText('score.none');
  return overviewText(score.isGoal ? 'score.goal' : 'score.one', {
    right: score.right,
    total: score.answered,
  });
}

/** How many predicted a chapter's outcome, or had a plan that works. Null if nothing was graded. */
export function predictionText(chapter: ActChapter): string | null {
  if (chapter.kind === 'round' && chapter.task?.outcomes !== undefined) {
    const { id, outcomes, counts = [] } = chapter.task;
    return shareText('planned', counts, solutionsOf(id, outcomes));
  }
  const stored = chapter.kind === 'board' ? pagesOf(chapter)?.predictions(chapter.content) : null;
  if (stored != null) return shareText('predicted', stored.votes, stored.right);
  const question = chapter.questions.findLast(({ number, prediction }) =>
    chapter.kind === 'lesson' ? number === chapter.prediction : prediction !== undefined,
  );
  const { right = 0, graded = 0 } = question?.votes?.[0] ?? {};
  return graded === 0 ? null : t('predicted', { right, total: graded });
}

function shareText(
  key: 'planned' | 'predicted',
  votes: readonly number[],
  rightChoices: readonly number[],
): string | null {
  const sum = (counts: readonly number[]): number => counts.reduce((all, count) => all + count, 0);
  const total = sum(votes);
  return total === 0 ? null : t(key, { right: sum(rightChoices.map((choice) => votes[choice] ?? 0)), total });
}
