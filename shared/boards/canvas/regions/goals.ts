import type { PlanOutcome } from './model.ts';
import { cutsOf, isolationOf, LINKS, NO_CUTS, PLANS } from './plans.ts';
import { REGIONS, type TaskId } from './setups.ts';

export function cutsMaxIn(task: TaskId): number {
  return task === 'stop-one' ? 1 : LINKS.length;
}

/** The plans that a task allows. Showing the others would give the next task away. */
export function plansFor(task: TaskId): number[] {
  return [...PLANS.keys()].filter((plan) => cutsOf(plan).length <= cutsMaxIn(task));
}

export function stoppedIn({ regions }: PlanOutcome): string[] {
  return REGIONS.filter((_, index) => regions[index]?.service === 'no');
}

export function leadersIn({ regions }: PlanOutcome): string[] {
  return regions.flatMap(({ leaders }) => leaders);
}

/** The first region that has a leader. */
export function leadingRegionOf(leaders: readonly (readonly string[])[]): string | null {
  return REGIONS.find((_, index) => (leaders[index]?.length ?? 0) > 0) ?? null;
}

/** Whether a node leads that would not have led without the cuts. */
export function hasNewLeader(outcomes: readonly PlanOutcome[], plan: number): boolean {
  const [before = [], after = []] = [outcomes[NO_CUTS], outcomes[plan]].map((one) => one && leadersIn(one));
  return after.some((leader) => !before.includes(leader));
}

/** The plans that reach a task's goal, by their replays. */
export function solutionsOf(task: TaskId, outcomes: readonly PlanOutcome[]): number[] {
  const plansWhere = (isMet: (outcome: PlanOutcome, cuts: number) => boolean): number[] =>
    outcomes.flatMap((outcome, plan) => (isMet(outcome, cutsOf(plan).length) ? [plan] : []));
  switch (task) {
    case 'stop-one':
      return plansWhere((outcome, cuts) => cuts === 1 && stoppedIn(outcome).length === 1);
    case 'stop-all': {
      const stopping = plansWhere((outcome) => stoppedIn(outcome).length === REGIONS.length);
      const fewest = Math.min(...stopping.map((plan) => cutsOf(plan).length));
      return stopping.filter((plan) => cutsOf(plan).length === fewest);
    }
    case 'two-leaders':
      return plansWhere((outcome) => leadersIn(outcome).length > 1);
  }
}

/** Whether the replays bear out what the task teaches. They may not after the teacher has crashed nodes or moved them. */
export function showsLesson(task: TaskId, outcomes: readonly PlanOutcome[]): boolean {
  const uncut = outcomes[NO_CUTS]?.regions ?? [];
  const leading = leadingRegionOf(uncut.map(({ leaders }) => leaders));
  const solutions = solutionsOf(task, outcomes).map(cutsOf);
  if (leading === null || solutions.length === 0 || uncut.some(({ service }) => service !== 'yes'))
    return false;
  switch (task) {
    case 'stop-one':
      return solutions.every(([link]) => link?.includes(leading));
    case 'stop-all':
      return (
        solutions.every(({ length }) => length === LINKS.length) &&
        hasNewLeader(outcomes, isolationOf(leading))
      );
    case 'two-leaders':
      return true;
  }
}
