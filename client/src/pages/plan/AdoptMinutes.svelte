<script lang="ts">
  import { hasSameContent, type ClassRow } from '#shared/plans/class-rows.ts';
  import { realMinutesOf } from '#shared/plans/clock.ts';
  import { parsePlan, PlanError } from '#shared/plans/parse-plan.ts';
  import { withSingleRows } from '#shared/plans/rows.ts';
  import { ITEM_MINUTES_MAX, type PlanItem, type TeachingPlan } from '#shared/plans/teaching-plan.ts';
  import { meetingPlanLink } from '#client/src/features/lesson-picker/meeting-links.ts';
  import { keepPlan, openOwnPlan, OwnPlan } from '#client/src/features/own-plans/own-plans.svelte.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { router } from '#client/src/ui/router.svelte.ts';
  import { t } from './messages.ts';

  /** Gives the teacher's own plan the minutes that a class really took. If this browser has none, the class's copy becomes one. */
  const { plan, rows }: { readonly plan: TeachingPlan; readonly rows: readonly ClassRow[] } = $props();

  const timed = $derived(rows.filter((row) => realMinutesOf(row) !== null));
  const real = $derived(timed.reduce((sum, row) => sum + (realMinutesOf(row) ?? 0), 0));
  const planned = $derived(timed.reduce((sum, { minutes }) => sum + minutes, 0));
  const own = $derived(openOwnPlan(plan.id));
  let refusal = $state<string | null>(null);

  function withRealMinutes(item: PlanItem): PlanItem {
    const row = timed.find((one) => one.item.id === item.id && hasSameContent(one.item, item));
    const minutes = row === undefined ? null : realMinutesOf(row);
    if (minutes === null) return item;
    const changed = { ...item, minutes: Math.min(minutes, ITEM_MINUTES_MAX) };
    return changed.kind === 'own-lesson' ? { ...changed, isTimed: true } : changed;
  }

  function adopted(source: TeachingPlan): TeachingPlan {
    const { items, ...rest } = withSingleRows(source);
    return { ...rest, items: items.map(withRealMinutes) };
  }

  function adopt(): void {
    try {
      if (own instanceof OwnPlan) own.change(adopted);
      router.go(meetingPlanLink(own instanceof OwnPlan ? plan.id : keepPlan(parsePlan(adopted(plan)))));
    } catch (error) {
      if (!(error instanceof PlanError)) throw error;
      refusal = error.message;
    }
  }
</script>

{#if timed.length > 0}
  <div class="h-stack h-wrap gap-3">
    <p>{t('adopt.text', { real, planned })}</p>
    <Button onclick={adopt}>{t(own instanceof OwnPlan ? 'adopt.own' : 'adopt.copy')}</Button>
  </div>
  {#if refusal !== null}<p class="text-fail text-strong" role="alert">{refusal}</p>{/if}
{/if}
