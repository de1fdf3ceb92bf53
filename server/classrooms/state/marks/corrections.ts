import { countAnswers } from '#shared/teaching/exercises/answer.ts';
import { isAnswer } from '#shared/teaching/questions/answers.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { answerIn, voteFor } from '#shared/teaching/questions/case-votes.ts';
import type { MarkingPatch, QuestionCorrection } from '#shared/wire/marks.ts';
import type { PointRule } from '#shared/wire/points.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { ClassroomState } from '../classroom-state.ts';
import { recordIn } from '../records.ts';
import { isVoteOpen, needsRehearsal, rightAnswersOf } from './answer-key.ts';
import { DEFAULT_MARKING, type Marking } from './marking.ts';

type QuestionPatch = NonNullable<MarkingPatch['questions']>[string];

/** A correction that cannot be made. The message names its field, the cause, and what to do. */
export class MarkingError extends Error {
  override readonly name = 'MarkingError';
  readonly code: 'malformed' | 'vote-open';

  constructor(field: string, cause: string, code: MarkingError['code'] = 'malformed') {
    super(`${field}: ${cause}`);
    this.code = code;
  }
}

/** Throws MarkingError if any part of the patch is refused. */
export function applyPatch(state: ClassroomState, patch: MarkingPatch): Marking {
  const before = state.marking ?? DEFAULT_MARKING;
  const counts = patched(before.counts, patch.counts) ?? DEFAULT_MARKING.counts;
  const questions = { ...before.questions };
  for (const [number, change] of Object.entries(patch.questions ?? {})) {
    const asked = correctableQuestion(state, number);
    const correction = correctedQuestion(asked, before.questions[number] ?? {}, change);
    checkQuestion(asked, `questions.${number}`, change, correction, counts);
    if (Object.keys(correction).length === 0) delete questions[number];
    else questions[number] = correction;
  }
  const rows = { ...before.rows };
  const rowChanges = Object.entries(patch.rows ?? {});
  for (const [person, row] of rowChanges) {
    if (row === null) delete rows[person];
    else rows[person] = row;
  }
  for (const [person, row] of rowChanges) if (row !== null) checkRow(state, person, row, rows);
  return { counts, questions, rows };
}

/** Null undoes a correction, and a field that is left out keeps it. */
function patched<T>(before: T | undefined, change: T | null | undefined): T | undefined {
  return change === null ? undefined : (change ?? before);
}

function correctableQuestion({ questions, acts }: ClassroomState, number: string): AskedQuestion {
  const field = `questions.${number}`;
  const asked = questions.asked[Number(number) - 1];
  if (asked === undefined)
    throw new MarkingError(field, 'there is no such question. Use the number of a column.');
  if (isVoteOpen(asked, acts))
    throw new MarkingError(field, 'its vote is still open. Close the vote first.', 'vote-open');
  return asked;
}

function correctedQuestion(
  asked: AskedQuestion,
  before: QuestionCorrection,
  change: QuestionPatch,
): QuestionCorrection {
  if (change === null) return {};
  const isCounted = patched(before.isCounted, change.isCounted);
  // Counting an unrevealed exercise has added its right votes, so undoing that removes them.
  const dropsRehearsedKey = change.isCounted === null && needsRehearsal(asked);
  const right = patched(dropsRehearsedKey ? undefined : before.right, change.right);
  const vote = patched(before.vote, change.vote);
  return {
    ...(isCounted !== undefined && { isCounted }),
    ...(right !== undefined && { right: [...new Set(right)].sort((a, b) => a - b) }),
    ...(vote !== undefined && { vote }),
  };
}

function checkQuestion(
  asked: AskedQuestion,
  field: string,
  change: QuestionPatch,
  correction: QuestionCorrection,
  counts: PointRule,
): void {
  if (asked.question.goal !== undefined) {
    if (correction.right === undefined && correction.vote === undefined) return;
    throw new MarkingError(field, 'nobody votes on a goal, so it can only be counted or left out.');
  }
  const impossible = change?.right?.find((vote) => !isPossibleVote(asked, vote));
  if (impossible !== undefined)
    throw new MarkingError(
      `${field}.right`,
      `${impossible} is not an answer to this question. Use the votes of its choices.`,
    );
  const hasKey = correction.right !== undefined || rightAnswersOf(asked).length > 0;
  if (change?.isCounted === true && counts !== 'any' && !hasKey)
    throw new MarkingError(field, 'its right answer is not known. Choose the right answer to count it.');
}

function isPossibleVote({ question, practice, exercise }: AskedQuestion, vote: number): boolean {
  if (practice !== undefined) return voteFor(practice, answerIn(practice, vote)) === vote;
  return exercise === undefined ? isAnswer(question, vote) : vote < countAnswers(exercise.sizes);
}

function checkRow(state: ClassroomState, person: PersonId, row: PersonId, rows: Marking['rows']): void {
  const field = `rows.${person}`;
  const unknown = [person, row].find((record) => recordIn(state, record) === undefined);
  if (unknown !== undefined)
    throw new MarkingError(field, `the class has no student ${unknown}. They may have been erased.`);
  const visited = new Set<PersonId>();
  for (let record = person; (rows[record] ?? record) !== record; record = rows[record] ?? record) {
    if (visited.has(record))
      throw new MarkingError(field, `${row} is already combined into this row. Undo that first.`);
    visited.add(record);
  }
}
