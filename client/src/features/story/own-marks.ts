import type { OwnStory } from '#shared/story/model.ts';
import { CELL } from '#shared/wire/points.ts';
import { t } from './messages.ts';
import { worded } from './questions.ts';
import type { Note, OwnMark, Question } from './step.ts';

/** The student's total as the teacher's table has it, which answer counts, and what the teacher has corrected. */
export function totalNotes({ marks, questions }: OwnStory): Note[] {
  const { counts, total, outOf, isPartial, answers } = marks;
  const corrections = answers.flatMap((mark) => {
    if (mark.corrected.length === 0) return [];
    const asked = questions.find(({ number }) => number === mark.number);
    const question = asked === undefined ? mark.text : worded(asked, true).text;
    return t('marks.about', { question, corrections: correctionsOf(mark).join(' ') });
  });
  const score = t(counts === 'any' ? 'marks.answered' : 'score', { right: total, total: outOf });
  return [
    ...(outOf === 0 ? [] : [score, t(`marks.counts.${counts}`)]),
    ...(isPartial ? [t('marks.partial')] : []),
    ...corrections,
  ].map((text) => ({ kind: 'own', text }));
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
  if (carriedFrom !== undefined) remarks.push(t('marks.carried'));
  if (hasPoint && cell !== CELL.right) remarks.push(t('marks.forAnswering'));
  else if (hasChangedAnswer && !corrected.includes('vote')) remarks.push(t(`marks.vote.${vote}`));
  return remarks;
}

function correctionsOf({ corrected, isCounted, right, vote }: OwnMark): string[] {
  if (!isCounted && corrected.includes('isCounted')) return [t('marks.leftOut')];
  return corrected.map((field) => {
    if (field === 'right') return t('marks.keyChanged', { answer: right.join(' / ') });
    return t(field === 'vote' ? `marks.vote.${vote}` : 'marks.counted');
  });
}
