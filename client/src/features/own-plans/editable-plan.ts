import type { ClassRow } from '#shared/plans/class-rows.ts';
import type { PartsHad } from '#shared/plans/minutes.ts';
import type { TeachingPlan } from '#shared/plans/teaching-plan.ts';

/** It names items by their IDs, so that it can be applied again to a plan that another tab has changed meanwhile. */
export type PlanEdit = (plan: TeachingPlan) => TeachingPlan;

/** A plan that saves every change: one of this browser's, or a class's copy. */
export type EditablePlan = {
  readonly plan: TeachingPlan;
  /** What its class has had outside this plan. Undefined if it belongs to no class. */
  readonly had?: PartsHad;
  /** What its class has done with each row. */
  readonly rows?: readonly ClassRow[];
  /** Where it is saved, in a few words. */
  readonly status: string;
  /** Why it is not saved, and what to do. */
  readonly failure: string | null;
  /** Throws PlanError, and changes nothing, if the result would pass a limit or change what a class has been taught. */
  change(edit: PlanEdit): void;
  /** Tries again after a failure. */
  save(): void;
};

export function applyEdits(plan: TeachingPlan, edits: readonly PlanEdit[]): TeachingPlan {
  return edits.reduce((changed, edit) => edit(changed), plan);
}

/** For a plan or an item. IDs sort by the time of their creation. */
export function newId(): string {
  const [random = 0] = crypto.getRandomValues(new Uint32Array(1));
  return `${Date.now().toString(36)}-${random.toString(36)}`;
}
