import * as v from 'valibot';
import { OBSTACLES } from '#shared/analysis/network/kinds.ts';
import { TASK_IDS, type RegionsSetup, type TaskId } from './setups.ts';

const Whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** From the last cut until elections and failovers are over. Virtual milliseconds. */
export const SETTLE_MS = 5000;

/** The task that a picture belongs to. The class plans in the phase `predict`. */
export const TaskProgress = v.strictObject({
  id: v.picklist(TASK_IDS),
  /** Painting waits for the nodes to react to the cut, or eager students would spend their strokes on the election. */
  isSettling: v.optional(v.literal(true)),
  /** After the reveal: the screens show what each plan does. */
  showsPlans: v.optional(v.literal(true)),
});
export type TaskProgress = v.InferOutput<typeof TaskProgress>;

/** What a plan did in its replay, once the nodes had reacted to it. */
const PlanOutcome = v.strictObject({
  /** In the order of `REGIONS`. `leaders`: those that led throughout. */
  regions: v.array(
    v.strictObject({
      service: v.picklist(['yes', 'partly', 'no']),
      obstacle: v.nullable(v.picklist(OBSTACLES)),
      leaders: v.array(v.string()),
    }),
  ),
  /** Leaders kept replacing each other. */
  isUnstable: v.boolean(),
});
export type PlanOutcome = v.InferOutput<typeof PlanOutcome>;

/** One attempt at a task, as it is stored with the act. */
export const TaskRecord = v.strictObject({
  id: v.picklist(TASK_IDS),
  /** The number of its picture. */
  picture: Whole,
  /** When the planning began. Virtual milliseconds. */
  openedAt: Whole,
  /** By person. */
  plans: v.record(v.string(), Whole),
  /** By plan: the votes of the students who were present at the cut. Missing until then. */
  counts: v.optional(v.array(Whole)),
  /** By plan. Missing until the replays have ended. */
  outcomes: v.optional(v.array(PlanOutcome)),
  isRevealed: v.optional(v.literal(true)),
});
export type TaskRecord = v.InferOutput<typeof TaskRecord>;

/** What every screen knows of Three regions. */
type SharedView = {
  readonly setup: RegionsSetup['id'];
  /** While the class plans: the leaders in each of `REGIONS`. */
  readonly leaders: readonly (readonly string[])[];
  /** By plan, once the class has asked for them and the replays have ended. */
  readonly outcomes: readonly PlanOutcome[] | 'failed' | null;
};

export type RegionsView = SharedView & {
  /** The act's first task that has not been revealed. */
  readonly nextTask: TaskId | null;
  /** By plan. Empty outside a task. */
  readonly counts: readonly number[];
};

export type OwnRegionsView = SharedView & {
  /** Null while the class warms up or cuts freely. */
  readonly task: TaskProgress | null;
  readonly plan: number | null;
  /** They have planned on another phone only. That counts, but is not shown. */
  readonly hasEarlierVote?: true;
  /** After the reveal, if the class played one of the plans. */
  readonly playedPlan: number | null;
};
