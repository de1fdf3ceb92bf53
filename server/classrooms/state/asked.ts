import * as v from 'valibot';
import { Question } from '../../../shared/teaching/question.ts';
import { Reference } from '../../../shared/engine/reference.ts';
import { RecordingId } from '../../../shared/wire/act-result.ts';
import { Deciding } from '../../../shared/wire/question.ts';
import { PersonId } from '../../../shared/wire/watch.ts';

const Whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** What a cluster has said to a question (`Grade` in shared/classroom/grading.ts), with the operation that decided it. */
const ClusterGrade = v.strictObject({ right: v.nullable(v.number()), by: v.nullable(Deciding) });
export type ClusterGrade = v.InferOutput<typeof ClusterGrade>;

/** A question that a class was asked, with its answers, as it is kept beside the people. */
export const Asked = v.strictObject({
  question: Question,
  /** The reference of the cue that asked it. */
  ref: Reference,
  is: v.picklist(['open', 'closed', 'revealed', 'graded', 'away']),
  /** The answer of each person: alone, and then after talking to neighbours. */
  votes: v.pipe(v.array(v.record(PersonId, Whole)), v.minLength(1), v.maxLength(2)),
  /** Virtual time of each cluster when no more answers were taken, or when it was given a goal; null while answers are taken. */
  closedAt: v.nullable(v.record(RecordingId, Whole)),
  grades: v.record(RecordingId, ClusterGrade),
});
export type Asked = v.InferOutput<typeof Asked>;
