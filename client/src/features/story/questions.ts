import { skillTitle } from '#shared/practice/skill-ids.ts';
import { wordQuestion } from '#shared/teaching/guidance/wording.ts';
import { isActChapter } from '#shared/story/chapter-scope.ts';
import type { Chapter, OwnStory } from '#shared/story/model.ts';
import type { PastQuestion } from '#shared/wire/past-question.ts';
import { ownAnswerText } from '#client/src/text/questions.ts';
import { predictionTexts } from '../boards/canvas/prediction/texts.ts';
import { voteTexts } from '../boards/canvas/vote-texts.ts';
import { caseInOwnLanguage } from './case-wording.ts';
import { quotedScopeOf, type QuotedScope, type Question } from './step.ts';

/**
 * A chapter's questions, with the reader's own answers and marks. One whose votes the class never saw goes to the
 * first round or lesson of its act, unless it stands by itself.
 */
export function questionsOf(
  chapter: Chapter,
  chapters: readonly Chapter[],
  own: OwnStory | null,
): Question[] {
  const isFirst = chapters.find((one) => one.act === chapter.act && isActChapter(one)) === chapter;
  const isPlaced = (number: number): boolean =>
    chapters.some((other) =>
      other.kind === 'question'
        ? other.number === number
        : other.questions.some((one) => one.number === number),
    );
  const unshown = (own?.questions ?? []).filter(({ act, number }) =>
    chapter.kind === 'question'
      ? number === chapter.number && chapter.questions.length === 0
      : isFirst && act === chapter.act && !isPlaced(number),
  );
  const shown = chapter.questions.map((question) => ({
    ...(own?.questions.find(({ number }) => number === question.number) ?? question),
    votes: question.votes,
  }));
  return [...shown, ...unshown]
    .sort((a, b) => a.number - b.number)
    .map((one) => ({
      ...worded(one, own !== null && !mayHaveEarlierAnswer(one, own)),
      mark: own?.marks.answers.find(({ number }) => number === one.number),
    }));
}

/** Whether the teacher asked it, as a poll or a practice case, and not the round, its guide or a lesson. */
export function isTeachersOwn({ lesson, prediction, about, phrases }: PastQuestion): boolean {
  return lesson === null && prediction === undefined && about === undefined && phrases === undefined;
}

/** A student who leaves and joins again cannot see what they answered before, because names and IDs prove nothing. */
export function mayHaveEarlierAnswer({ number, mine }: PastQuestion, own: OwnStory): boolean {
  return number <= own.questionsBefore && (mine ?? []).every((answer) => answer === null);
}

export function worded(question: PastQuestion, isOwn: boolean): Question {
  if (question.about !== undefined) return { ...question, ...voteTexts(question.about), rule: [], isOwn };
  if (question.practice !== undefined) {
    const { text, ...rest } = caseInOwnLanguage(question);
    return { ...rest, text: skillTitle(question.practice.practiceCase.skill), rule: [text], isOwn };
  }
  const { rule, question: text, choices, reason } = predictionTexts(wordQuestion(question));
  return {
    ...question,
    text,
    choices: [...choices],
    why: reason,
    rule,
    isOwn,
    textScope: textScopeOf(question),
  };
}

/** Undefined for a question that the page words itself, and for a teacher's own poll, which may be in any language. */
function textScopeOf(question: PastQuestion): QuotedScope {
  const { prediction, phrases, language, lessonTitle, gradable } = question;
  if (prediction !== undefined || phrases !== undefined) return undefined;
  return language !== undefined || lessonTitle !== null || gradable ? quotedScopeOf(question) : undefined;
}

/** A student's answers as text: one, or two if the discussion changed their mind. */
export function ownAnswers(question: Question): string[] {
  const votes = (question.mine ?? []).filter((answer) => answer !== null);
  return [...new Set(votes)].map((answer) => ownAnswerText(question, answer));
}
