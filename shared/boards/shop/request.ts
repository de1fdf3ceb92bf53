import * as v from 'valibot';
import { Design, Draft } from './design.ts';
import { ATTEMPTS_MAX } from './errands.ts';
import { Order } from './trip.ts';

const Whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** A later design replaces an earlier one, and a draft changes only the features that it names. `attempt` is 1, or the next number for a retry after an error. */
export const ShopRequest = v.variant('kind', [
  v.strictObject({ kind: v.literal('design'), design: Design }),
  v.strictObject({ kind: v.literal('draft'), draft: Draft }),
  v.strictObject({
    kind: v.literal('errand'),
    trip: Whole,
    order: Order,
    attempt: v.pipe(Whole, v.minValue(1), v.maxValue(ATTEMPTS_MAX)),
  }),
]);
export type ShopRequest = v.InferOutput<typeof ShopRequest>;
