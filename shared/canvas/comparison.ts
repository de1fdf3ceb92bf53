import * as v from 'valibot';

/** `errors`, `delayed` and `lost` count strokes; the others count cells. */
const Costs = v.strictObject({
  errors: v.number(),
  delayed: v.number(),
  promisedTwice: v.number(),
  lost: v.number(),
  conflicts: v.number(),
});
export type Costs = v.InferOutput<typeof Costs>;

const Strokes = v.array(v.strictObject({ cell: v.number(), group: v.string() }));

const SystemRun = v.strictObject({
  system: v.string(),
  costs: Costs,
  /** For each cell, the group of each of its versions. */
  colours: v.array(v.array(v.string())),
  lostCells: Strokes,
  errorCells: Strokes,
});
export type SystemRun = v.InferOutput<typeof SystemRun>;

/** One picture's strokes and faults on several systems. `control`: the same strokes without any fault. */
export const Comparison = v.strictObject({
  picture: v.strictObject({ number: v.number(), size: v.number() }),
  strokes: v.number(),
  runs: v.array(v.strictObject({ ...SystemRun.entries, control: Costs })),
});
export type Comparison = v.InferOutput<typeof Comparison>;

/** What a system gave up because of the faults. Harm that the control has too does not count. */
export function sacrificeOf({
  costs,
  control,
}: Comparison['runs'][number]): 'consistency' | 'availability' | null {
  if (costs.promisedTwice > control.promisedTwice) return 'consistency';
  return costs.errors + costs.delayed > control.errors + control.delayed ? 'availability' : null;
}
