import type { PlanItem, TeachingPlan } from '#shared/plans/teaching-plan.ts';
import type { PlanEdit } from '#client/src/features/own-plans/editable-plan.ts';

/* Applying one of these twice is the same as applying it once, so a save that may have failed can be repeated. */

/** Puts a new or an existing item before or after another. It goes to the end if that one is null or gone. */
export function placeItem(item: PlanItem, side: 'before' | 'after', neighbour: string | null): PlanEdit {
  return (plan) => {
    const others = plan.items.filter(({ id }) => id !== item.id);
    const found = others.findIndex(({ id }) => id === neighbour);
    const index = found < 0 ? others.length : found + (side === 'after' ? 1 : 0);
    const latest = plan.items.find(({ id }) => id === item.id) ?? item;
    return { ...plan, items: others.toSpliced(index, 0, latest) };
  };
}

/** An item that another tab has removed comes back at the end, so that what was just typed is not lost. */
export function replaceItem(item: PlanItem): PlanEdit {
  return (plan) => {
    const index = plan.items.findIndex(({ id }) => id === item.id);
    return { ...plan, items: index < 0 ? [...plan.items, item] : plan.items.with(index, item) };
  };
}

export function removeItem({ id }: PlanItem): PlanEdit {
  return (plan) => ({ ...plan, items: plan.items.filter((item) => item.id !== id) });
}

export function renamePlan(title: TeachingPlan['title']): PlanEdit {
  return (plan) => ({ ...plan, title });
}
