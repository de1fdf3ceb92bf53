import * as v from 'valibot';
import { Name } from '../sim/operation.ts';
import { OF, Which, type Of } from './fact.ts';

/** A number that a run gives by itself, as data. */
export type Measure = Of &
  (
    | { readonly ops: Which }
    /** The share of operations that ended ok, in per cent. */
    | { readonly share: Which }
    /** Until the slowest of these operations had its answer, in seconds. */
    | { readonly took: Which }
    /** The number that the last of these operations brought back. */
    | { readonly got: Which }
    /** The number that every node holds under this key. */
    | { readonly held: string }
    /** For how long nodes differed at most, in seconds. */
    | { readonly divergence: true }
  );

export const Measure: v.GenericSchema<unknown, Measure> = v.union(
  [
    v.strictObject({ ...OF, ops: Which }),
    v.strictObject({ ...OF, share: Which }),
    v.strictObject({ ...OF, took: Which }),
    v.strictObject({ ...OF, got: Which }),
    v.strictObject({ ...OF, held: Name }),
    v.strictObject({ ...OF, divergence: v.literal(true) }),
  ],
  'must be one of ops, share, took, got, held and divergence, as docs/lessons.md has them',
);
