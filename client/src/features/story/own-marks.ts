import type { OwnStory } from '#shared/story/model.ts';
import { CELL } from '#shared/wire/points.ts';
import { t } from './messages.ts';
import { worded } from './questions.ts';
import type { Note, OwnMark, Question } from './step.ts';

/** The student's total as the teacher's table has it, which answer counts, and what the teacher has corrected. */
export function totalNotes({ marks, questions }: OwnStory): Note[] {
  const { counts, outOf, isPartial, answers } = marks;
  const corrections = answers.flatMap((mark) => {
    if (correctionsOf(mark).length === 0) return [];
    const asked = questions.find(({ number }) => number === mark.number);
    const question = asked === undefined ? mark.text : worded(asked, true).text;
    return t('marks.about', { question, corrections: correctionsOf(mark).join(' ') });
  });
  const score = outOf === 0 ? [] : [scoreText(marks), t(`marks.counts.${counts}`)];
  return [...(isPartial ? [t('marks.partial')] : score), ...corrections].map((text) => ({
    kind: 'own',
    text,
  }));
}

/** It speaks of answers only while each point stands for one. */
function scoreText({ counts, total, outOf, answers }: OwnStory['marks']): string {
  const figures = { right: total, total: outOf };
  const withPoint = answers.filter(({ hasPoint }) => hasPoint);
  if (counts === 'any' && withPoint.every(({ cell }) => cell !== CELL.empty))
    return t('marks.answered', figures);
  return t(withPoint.every(({ cell }) => cell === CELL.right) ? 'score' : 'marks.points', figures);
}

/** Whether the answer that counts was right. A question outside the table is judged by the last answer. */
export function verdictOf({ mark, isRight }: Question): 'right' | 'wrong' | null {
  if (mark?.cell === CELL.right) return 'right';
  if (mark?.cell === CELL.wrong) return 'wrong';
  if (isRight === null) return null;
  return isRight ? 'right' : 'wrong';
}

/** What a student could not tell about a question's point from its verdict alone. */
export function remarksOn(mark: OwnMark): string[] {
  const { cell, first, last, isCounted, hasPoint, vote, corrected, carriedFrom } = mark;
  const hasChangedAnswer = first !== null && last !== null && first !== last;
  const remarks = correctionsOf(mark);
  if (!isCounted) {
    const isMarked = cell === CELL.right || cell === CELL.wrong;
    return isMarked && !corrected.includes('isCounted') ? [t('marks.uncounted')] : remarks;
  }
  if (mark.isGiven === true) return remarks;
  if (carriedFrom !== undefined) remarks.push(t('marks.carried'));
  if (hasPoint && cell !== CELL.right) remarks.push(t('marks.forAnswering'));
  else if (hasChangedAnswer && !mark.isForAnswering && !corrected.includes('vote'))
    remarks.push(t(`marks.vote.${vote}`));
  return remarks;
}

function correctionsOf({ corrected, isCounted, isGiven, right, vote }: OwnMark): string[] {
  if (!isCounted && corrected.includes('isCounted')) return [t('marks.leftOut')];
  const changes = corrected.map((field) => {
    if (field === 'right') return t('marks.keyChanged', { answer: right.join(' / ') });
    return t(field === 'vote' ? `marks.vote.${vote}` : 'marks.counted');
  });
  return isGiven === true ? [...changes, t('marks.given')] : changes;
}
