import { t } from '#shared/teaching/messages.ts';
import { isAnswer, optionAt } from '#shared/teaching/questions/answers.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { answerIn, voteFor } from '#shared/teaching/questions/case-votes.ts';
import { isRightBy } from '#shared/teaching/questions/corrected-key.ts';
import { answerText, mistakeIn } from '#shared/teaching/questions/question-results.ts';
import { votedQuestion } from '#shared/teaching/questions/replaced-prediction.ts';
import { formatList } from '#shared/text/lists.ts';
import type { ColumnChoice } from '#shared/wire/marks.ts';
import { answerKeyOf, needsRehearsal, rightAnswersOf } from '../../state/marks/answer-key.ts';
import type { Attempt } from '../../state/marks/columns.ts';
import { correctedKeyOf } from '../../state/marks/marking.ts';
import type { Answers } from '../../state/marks/question-answers.ts';

type Question = Pick<Attempt, 'asked' | 'correction'>;

/** A stored vote in words. That on a case is a bit mask, and that on an exercise holds details besides its choice. */
export function voteText({ asked: stored, correction }: Question, vote: number): string {
  const asked = votedQuestion(stored);
  const { practice, exercise, question } = asked;
  if (practice !== undefined)
    return vote === 0 ? (practice.none ?? '') : formatList(answerIn(practice, vote).map(String));
  if (exercise === undefined) return answerText(question, vote);
  const place = optionAt(question, vote);
  const { right = [] } = correction;
  const hasOtherDetails =
    needsRehearsal(asked) && !right.includes(vote) && right.some((one) => optionAt(question, one) === place);
  const mistake = hasOtherDetails ? t('exercise.wrongDetails') : mistakeIn(asked, vote, []);
  const choice = answerText(question, place);
  return mistake === null ? choice : `${choice} (${mistake})`;
}

/** The right answers in words; none if they are unknown. */
export function rightTexts(attempt: Question): string[] {
  const { asked, correction } = attempt;
  if (asked.question.goal !== undefined) return [];
  const { number } = asked.question;
  if (number !== undefined) {
    const within = correction.right === undefined ? number.within : (correction.within ?? 0);
    const keys = correction.right ?? rightAnswersOf(asked);
    return keys.map((key) =>
      within === 0 ? voteText(attempt, key) : `${key} ± ${voteText(attempt, within)}`,
    );
  }
  if (correction.right !== undefined)
    return [...new Set(correction.right.map((vote) => voteText(attempt, vote)))];
  // An exercise's key is its choice without any details.
  return rightAnswersOf(asked).map((key) =>
    asked.exercise === undefined ? voteText(attempt, key) : answerText(asked.question, key),
  );
}

/** A question's choices, with how many students gave each. A number or a set has those that were given, and its key. */
export function choicesOf(attempt: Question, given: readonly Answers[]): ColumnChoice[] {
  const { asked, correction } = attempt;
  if (asked.question.goal !== undefined) return [];
  const tally = new Map<number, { first: number; last: number }>();
  const tallyOf = (vote: number | null): { first: number; last: number } => {
    const known = tally.get(vote ?? 0);
    if (known !== undefined) return known;
    const counts = { first: 0, last: 0 };
    tally.set(vote ?? 0, counts);
    return counts;
  };
  for (const { first, last } of given) {
    tallyOf(first.vote).first++;
    tallyOf(last.vote).last++;
  }
  const corrected = correctedKeyOf(correction);
  const correctedVotes = corrected?.right.filter((vote) => Number.isInteger(vote)) ?? [];
  for (const vote of [...offeredVotes(asked, [...tally.keys()]), ...correctedVotes]) tallyOf(vote);

  const isKey = keyTestOf(asked);
  const choices = new Map<string, ColumnChoice>();
  for (const [vote, { first, last }] of [...tally].sort(([a], [b]) => compareVotes(asked, a, b))) {
    const text = voteText(attempt, vote);
    // Only the votes on an exercise are combined: two choices of a poll may have one text.
    const id = asked.exercise === undefined ? String(vote) : text;
    const isRight = corrected === undefined ? isKey(vote) : isRightBy(corrected, vote);
    const choice = choices.get(id) ?? { text, votes: [], first: 0, last: 0, isRight, isKey: isKey(vote) };
    const votes = [...choice.votes, vote];
    choices.set(id, { ...choice, votes, first: choice.first + first, last: choice.last + last });
  }
  return [...choices.values()];
}

/** Whether a vote is right in any cluster, without the teacher's correction. */
function keyTestOf(asked: AskedQuestion): (vote: number) => boolean {
  const key = answerKeyOf(asked);
  const clusters = Object.keys(asked.grades);
  const keys = rightAnswersOf(asked);
  return (vote) => {
    // An exercise lists only the right votes that somebody gave.
    const isUnusedKey = asked.exercise?.rightVotes?.length === 0 && asked.exercise.sizes.length === 1;
    if (isUnusedKey) return keys.includes(vote);
    return key(vote, () => []) ?? clusters.some((cluster) => key(vote, () => [cluster]) === true);
  };
}

/** The votes that are listed even if nobody gave them. */
function offeredVotes(asked: AskedQuestion, given: readonly number[]): number[] {
  const { practice, question } = asked;
  if (practice !== undefined) {
    const singles = practice.form === 'one' ? practice.items.map((item) => voteFor(practice, [item])) : [];
    return [...singles.filter((vote) => vote !== null), ...rightAnswersOf(asked)];
  }
  if (question.choices === undefined)
    return rightAnswersOf(asked).filter((key) => Number.isInteger(key) && isAnswer(question, key));
  const chosen = new Set(given.map((vote) => optionAt(question, vote)));
  return [...question.choices.keys()].filter((place) => !chosen.has(place));
}

function compareVotes({ exercise, question }: AskedQuestion, a: number, b: number): number {
  return (exercise === undefined ? 0 : optionAt(question, a) - optionAt(question, b)) || a - b;
}
