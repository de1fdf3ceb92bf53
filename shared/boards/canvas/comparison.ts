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
  /** The strokes that were turned away. The rest of `costs.errors` took effect despite their error. */
  errorCells: Strokes,
});
export type SystemRun = v.InferOutput<typeof SystemRun>;

/** Where a story hides the picture, `errorCells` is empty, and `errorCellCount` is the length that it had. */
export type StoryRun = SystemRun & { readonly errorCellCount?: number };

/**
 * One picture's strokes and faults on several systems. `control`: the same strokes without cuts or crashes.
 * `withoutCuts`: with the crashes alone; missing if there were none.
 */
export const Comparison = v.strictObject({
  picture: v.strictObject({ number: v.number(), size: v.number() }),
  strokes: v.number(),
  runs: v.array(v.strictObject({ ...SystemRun.entries, control: Costs, withoutCuts: v.optional(Costs) })),
});
export type Comparison = v.InferOutput<typeof Comparison>;

/** What became of a stroke on one system. `late`: it got an error, but took effect. */
const STROKE_OUTCOMES = [
  'kept',
  'taken',
  'waited',
  'error',
  'late',
  'lost',
  'conflicting',
  'unclear',
] as const;
export type StrokeOutcome = (typeof STROKE_OUTCOMES)[number];

/** Each stroke of a compared picture, with one outcome for each run. It names painters, so only the server has it. */
export const StrokeOutcomes = v.strictObject({
  picture: v.number(),
  strokes: v.array(
    v.strictObject({ painter: v.string(), cell: v.number(), outcomes: v.array(v.picklist(STROKE_OUTCOMES)) }),
  ),
});
export type StrokeOutcomes = v.InferOutput<typeof StrokeOutcomes>;

export type Sacrifice = 'consistency' | 'availability' | null;

/** A comparison as one student sees it. */
export type OwnComparison = {
  readonly picture: Comparison['picture'];
  readonly runs: readonly {
    readonly system: string;
    readonly sacrifice: Sacrifice;
    readonly colours: SystemRun['colours'];
    readonly strokes: readonly { readonly cell: number; readonly outcome: StrokeOutcome }[];
  }[];
};

/** What a system gave up because of the cuts. Harm that it has without them does not count. */
export function sacrificeOf(run: Comparison['runs'][number]): Sacrifice {
  const { costs, withoutCuts: control = run.control } = run;
  if (costs.promisedTwice > control.promisedTwice || costs.lost > control.lost) return 'consistency';
  return costs.errors + costs.delayed > control.errors + control.delayed ? 'availability' : null;
}
