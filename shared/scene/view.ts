import * as v from 'valibot';
import { Name } from '../sim/operation.ts';

/** The mechanisms that a picture can draw on top of the nodes and their links. */
export const VIEW_KINDS = [
  'copies',
  'quorum',
  'clocks',
  'siblings',
  'lease',
  'locks',
  'log',
  'replies',
  'availability',
  'latency',
] as const;

/** Selects what a picture explains. */
export const View = v.strictObject({
  kind: v.picklist(VIEW_KINDS),
  /** The keys to draw. Default: those that requests have named. */
  keys: v.optional(v.pipe(v.array(Name), v.minLength(1), v.maxLength(3))),
  /** For `availability`: the promised share of successful requests. */
  target: v.optional(v.pipe(v.number(), v.minValue(0), v.maxValue(1, 'must be a share from 0 to 1'))),
});
export type View = v.InferOutput<typeof View>;
