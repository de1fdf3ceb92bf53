import type { Point } from '../base/geometry.ts';

/** A link's place, in em. `a` and `b` are the indices of its groups, and `a < b`. */
export type Cable = {
  readonly a: number;
  readonly b: number;
  readonly from: Point;
  readonly to: Point;
  /** Where the cable breaks, and where its control is. */
  readonly mark: Point;
  /** The direction from the mark to its label. */
  readonly labelSide: Point;
};
