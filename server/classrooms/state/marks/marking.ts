import * as v from 'valibot';
import { QuestionCorrection } from '#shared/wire/marks.ts';
import { PointRule, type CountedVote } from '#shared/wire/points.ts';
import { PersonId } from '#shared/wire/watch.ts';

/** The teacher's decisions about a class's marks. They are stored beside the answers, which they never change. */
export const Marking = v.strictObject({
  counts: PointRule,
  /** By question number. */
  questions: v.record(v.string(), QuestionCorrection),
  /** By record: another record of the row to which it belongs, or its own ID if it has a row of its own. */
  rows: v.record(PersonId, PersonId),
});
export type Marking = v.InferOutput<typeof Marking>;

export const DEFAULT_MARKING: Marking = { counts: 'last', questions: {}, rows: {} };

/** Which of a student's votes is marked in the question with this number. */
export function countedVoteOf({ counts, questions }: Marking, number: number): CountedVote {
  return questions[number]?.vote ?? (counts === 'first' ? 'first' : 'last');
}

/** An erased person's ID can be issued again, and the new student must not inherit a row. */
export function withoutRecords(
  marking: Marking | null,
  isErased: (person: string) => boolean,
): Marking | null {
  if (marking === null) return null;
  const rows = Object.entries(marking.rows).filter((records) => !records.some(isErased));
  return { ...marking, rows: Object.fromEntries(rows) };
}
