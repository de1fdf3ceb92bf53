import * as v from 'valibot';

/* Apart from `marks.ts`, because a phone needs these, and must not download the schemas of the teacher's table. */

/** What earns a point: a right first answer, a right last answer, or any answer. */
export const PointRule = v.picklist(['first', 'last', 'any']);
export type PointRule = v.InferOutput<typeof PointRule>;

/** What a prediction before an experiment needs for its point: `any` answer, or a `right` one like other questions. */
export const PredictionRule = v.picklist(['any', 'right']);
export type PredictionRule = v.InferOutput<typeof PredictionRule>;

/** The most characters in the teacher's note on a given point. */
export const NOTE_MAX = 200;

/** Which of a student's two votes on a question is marked. */
export const CountedVote = v.picklist(['first', 'last']);
export type CountedVote = v.InferOutput<typeof CountedVote>;

/** A cell of the table is one character. `answered`: the question has no right answer. A missed goal is `wrong`. */
export const CELL = { right: '+', wrong: '-', answered: 'o', empty: '.' } as const;
export const Cell = v.enum(CELL);
export type Cell = v.InferOutput<typeof Cell>;

/** A row has one of these characters for each meeting. */
export const ATTENDANCE = { present: '1', absent: '0' } as const;

/** Whether a cell earns a point if its column counts. `pointFor`: the column's rule. */
export function earnsPoint(cell: string, pointFor: PointRule): boolean {
  return pointFor === 'any' ? cell !== CELL.empty : cell === CELL.right;
}
