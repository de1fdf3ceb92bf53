import * as v from 'valibot';
import type { CorrectedKey } from '#shared/teaching/questions/corrected-key.ts';
import { QuestionCorrection } from '#shared/wire/marks.ts';
import { PointRule, PredictionRule, type CountedVote } from '#shared/wire/points.ts';
import { PersonId } from '#shared/wire/watch.ts';

/** The teacher's private notes, which may be empty. */
const Notes = v.record(v.string(), v.string());

/** The points that one record was given: by question number, and by a time in a meeting. */
const Given = v.strictObject({ questions: Notes, meetings: Notes });
export type Given = v.InferOutput<typeof Given>;

/** The teacher's decisions about a class's marks. They are stored beside the answers, which they never change. */
export const Marking = v.strictObject({
  counts: PointRule,
  /** Without it, a prediction is marked like any other question. */
  predictions: v.optional(PredictionRule),
  /** By question number. */
  questions: v.record(v.string(), QuestionCorrection),
  /** By record: another record of the row to which it belongs, or its own ID if it has a row of its own. No loops. */
  rows: v.record(PersonId, PersonId),
  /** The records that the teacher separated, and then combined into another row. */
  wereSeparated: v.optional(v.array(PersonId)),
  given: v.optional(v.record(PersonId, Given)),
});
export type Marking = v.InferOutput<typeof Marking>;

/** No correction, and the same rule for every question. */
export const PLAIN_MARKING: Marking = { counts: 'last', questions: {}, rows: {} };

/** Students predict before they are taught, so a wrong prediction costs nothing in a new class. */
export const DEFAULT_MARKING: Marking = { ...PLAIN_MARKING, predictions: 'any' };

/** Which of a student's votes is marked in the question with this number. */
export function countedVoteOf({ counts, questions }: Marking, number: number): CountedVote {
  return questions[number]?.vote ?? (counts === 'first' ? 'first' : 'last');
}

/** Undefined unless the teacher has set the right answer. */
export function correctedKeyOf({ right, within }: QuestionCorrection = {}): CorrectedKey | undefined {
  return right === undefined ? undefined : { right, within };
}

/** The record into which the teacher has combined or confirmed this one, through any others. By default, itself. */
export function keptRecordOf({ rows }: Marking, record: string): string {
  let kept = record;
  while ((rows[kept] ?? kept) !== kept) kept = rows[kept] ?? kept;
  return kept;
}

/** Whether the teacher has decided anything that would be lost with this record. */
export function isDecidedAbout({ rows, given = {} }: Marking, record: string): boolean {
  return record in given || record in rows || Object.values(rows).includes(record);
}

/** Drops these records' given points and notes. The records that were combined through them stay one row. */
export function withoutRecords(
  marking: Marking | null,
  isErased: (person: string) => boolean,
): Marking | null {
  if (marking === null) return null;
  const { wereSeparated = [], given = {}, ...rest } = marking;
  const rows: Marking['rows'] = {};
  /** For a row whose own record is erased: the record that names it from now on. */
  const successors = new Map<string, string>();
  for (const [record, target] of Object.entries(marking.rows)) {
    if (isErased(record)) continue;
    let next = target;
    while (isErased(next) && (marking.rows[next] ?? next) !== next) next = marking.rows[next] ?? next;
    if (isErased(next)) {
      if (!successors.has(next)) successors.set(next, record);
      next = successors.get(next) ?? record;
      if (next === record && !wereSeparated.includes(record)) continue;
    }
    rows[record] = next;
  }
  return withOptionalParts(
    { ...rest, rows },
    wereSeparated,
    Object.fromEntries(Object.entries(given).filter(([record]) => !isErased(record))),
  );
}

/** Leaves out whatever is empty or no longer applies, so that a correction and its Undo leave no trace. */
export function withOptionalParts(
  marking: Omit<Marking, 'wereSeparated' | 'given'>,
  wereSeparated: readonly string[],
  given: NonNullable<Marking['given']>,
): Marking {
  const stillCombined = [...new Set(wereSeparated)].filter(
    (record) => (marking.rows[record] ?? record) !== record,
  );
  const withPoints = Object.entries(given).filter(
    ([, { questions, meetings }]) => Object.keys({ ...questions, ...meetings }).length > 0,
  );
  return {
    ...marking,
    ...(stillCombined.length > 0 && { wereSeparated: stillCombined }),
    ...(withPoints.length > 0 && { given: Object.fromEntries(withPoints) }),
  };
}
