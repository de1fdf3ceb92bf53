import { countAnswers } from '#shared/teaching/exercises/answer.ts';
import { isAnswer } from '#shared/teaching/questions/answers.ts';
import type { AskedQuestion } from '#shared/teaching/questions/asked-question.ts';
import { answerIn, voteFor } from '#shared/teaching/questions/case-votes.ts';
import { rightRangeOf } from '#shared/teaching/questions/number-bars.ts';
import { ANSWER_MAX } from '#shared/teaching/questions/question.ts';
import type { MarkingPatch, QuestionCorrection } from '#shared/wire/marks.ts';
import type { PointRule } from '#shared/wire/points.ts';
import type { PersonId } from '#server/clusters/seats/connection.ts';
import type { ClassroomState } from '../classroom-state.ts';
import { recordIn } from '../records.ts';
import { isVoteOpen, rightAnswersOf } from './answer-key.ts';
import { PLAIN_MARKING, withOptionalParts, type Given, type Marking } from './marking.ts';
import { pointForOf } from './point-rule.ts';

type QuestionPatch =
  | (NonNullable<NonNullable<MarkingPatch['questions']>[string]> & Pick<QuestionCorrection, 'isRehearsed'>)
  | null;

type GivenPatch = NonNullable<MarkingPatch['given']>[string];

/** The teacher's patch, with the keys that the server has added to it. */
export type KeyedPatch = Omit<MarkingPatch, 'questions'> & {
  questions?: Record<string, QuestionPatch> | undefined;
};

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
export function applyPatch(state: ClassroomState, patch: KeyedPatch): Marking {
  const before = state.marking ?? PLAIN_MARKING;
  const counts = patched(before.counts, patch.counts) ?? PLAIN_MARKING.counts;
  const predictions = patch.predictions ?? before.predictions;
  const rules = { counts, ...(predictions !== undefined && { predictions }) };
  const questions = { ...before.questions };
  for (const [number, change] of Object.entries(patch.questions ?? {})) {
    const asked = correctableQuestion(state, number, `questions.${number}`);
    const correction = correctedQuestion(before.questions[number] ?? {}, change);
    const pointFor = pointForOf({ ...before, ...rules }, Number(number), asked);
    checkQuestion(asked, `questions.${number}`, change, correction, pointFor);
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
  const separated = Object.keys(before.rows).filter((record) => before.rows[record] === record);
  const given = { ...before.given };
  for (const [person, change] of Object.entries(patch.given ?? {})) {
    checkGiven(state, person, change);
    given[person] = {
      questions: patchedNotes(given[person]?.questions, change.questions),
      meetings: patchedNotes(given[person]?.meetings, change.meetings),
    };
  }
  return withOptionalParts(
    { ...rules, questions, rows },
    [...(before.wereSeparated ?? []), ...separated],
    given,
  );
}

function patchedNotes(
  before: Given['questions'] = {},
  change: GivenPatch['questions'] = {},
): Given['questions'] {
  const notes = { ...before };
  for (const [key, gift] of Object.entries(change)) {
    if (gift === null) delete notes[key];
    else notes[key] = gift.note ?? notes[key] ?? '';
  }
  return notes;
}

/** Whether a meeting exists follows from the timetable, so `checkMeetings` has looked at that before. */
function checkGiven(state: ClassroomState, person: PersonId, { questions = {} }: GivenPatch): void {
  checkRecord(state, person, `given.${person}`);
  for (const [number, gift] of Object.entries(questions))
    if (gift !== null) correctableQuestion(state, number, `given.${person}.questions.${number}`);
}

/** Null undoes a correction, and a field that is left out keeps it. */
function patched<T>(before: T | undefined, change: T | null | undefined): T | undefined {
  return change === null ? undefined : (change ?? before);
}

function correctableQuestion(
  { questions, acts }: ClassroomState,
  number: string,
  field: string,
): AskedQuestion {
  const asked = questions.asked[Number(number) - 1];
  if (asked === undefined)
    throw new MarkingError(field, 'there is no such question. Use the number of a column.');
  if (isVoteOpen(asked, acts))
    throw new MarkingError(field, 'its vote is still open. Close the vote first.', 'vote-open');
  return asked;
}

function correctedQuestion(before: QuestionCorrection, change: QuestionPatch): QuestionCorrection {
  if (change === null) return {};
  const isCounted = patched(before.isCounted, change.isCounted);
  // Counting an unrevealed exercise has added its right votes, so undoing that removes them.
  const dropsRehearsedKey = isCounted !== true && before.isRehearsed === true;
  const right = patched(dropsRehearsedKey ? undefined : before.right, change.right);
  // These describe the key with which they were given.
  const { within, isRehearsed } = right !== undefined && right === before.right ? before : change;
  const vote = patched(before.vote, change.vote);
  return {
    ...(isCounted !== undefined && { isCounted }),
    ...(right !== undefined && { right: [...new Set(right)].sort((a, b) => a - b) }),
    ...(within !== undefined && within > 0 && { within }),
    ...(isRehearsed && { isRehearsed }),
    ...(vote !== undefined && { vote }),
  };
}

function checkQuestion(
  asked: AskedQuestion,
  field: string,
  change: QuestionPatch,
  correction: QuestionCorrection,
  pointFor: PointRule,
): void {
  if (change?.within !== undefined && (asked.question.number === undefined || !change.right))
    throw new MarkingError(
      `${field}.within`,
      'only a number has an allowed error. Give it together with `right`.',
    );
  if (asked.question.goal !== undefined) {
    if (correction.right === undefined && correction.vote === undefined) return;
    throw new MarkingError(field, 'nobody votes on a goal, so it can only be counted or left out.');
  }
  checkRightVotes(asked, `${field}.right`, change?.right ?? [], change?.within);
  const hasKey = correction.right !== undefined || rightAnswersOf(asked).length > 0;
  if (change?.isCounted === true && pointFor !== 'any' && !hasKey)
    throw new MarkingError(field, 'its right answer is not known. Choose the right answer to count it.');
}

function checkRightVotes(asked: AskedQuestion, field: string, right: readonly number[], within = 0): void {
  const { number } = asked.question;
  for (const vote of right) {
    if (number === undefined && !isPossibleVote(asked, vote))
      throw new MarkingError(
        field,
        `${vote} is not an answer to this question. Use the votes of its choices.`,
      );
    if (number !== undefined && (vote > ANSWER_MAX || rightRangeOf({ ...number, within }, vote) === null))
      throw new MarkingError(
        field,
        `with ${vote}, no whole number from ${number.min} to ${number.max} would be right. Change it, or allow a larger error.`,
      );
  }
}

function isPossibleVote({ question, practice, exercise }: AskedQuestion, vote: number): boolean {
  if (!Number.isSafeInteger(vote)) return false;
  if (practice !== undefined) return voteFor(practice, answerIn(practice, vote)) === vote;
  return exercise === undefined ? isAnswer(question, vote) : vote < countAnswers(exercise.sizes);
}

function checkRow(state: ClassroomState, person: PersonId, row: PersonId, rows: Marking['rows']): void {
  const field = `rows.${person}`;
  for (const record of [person, row]) checkRecord(state, record, field);
  const visited = new Set<PersonId>();
  for (let record = person; (rows[record] ?? record) !== record; record = rows[record] ?? record) {
    if (visited.has(record))
      throw new MarkingError(field, `${row} is already combined into this row. Undo that first.`);
    visited.add(record);
  }
}

function checkRecord(state: ClassroomState, record: PersonId, field: string): void {
  if (recordIn(state, record) === undefined)
    throw new MarkingError(field, `the class has no student ${record}. They may have been erased.`);
}
