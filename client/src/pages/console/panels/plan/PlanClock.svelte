<script lang="ts">
  import { JOINING_MINUTES } from '#shared/lessons/courses.ts';
  import { MINUTE_MS, remainingMsOf } from '#shared/plans/clock.ts';
  import { planTitle } from '#shared/plans/plan-title.ts';
  import type { TeachingPlan } from '#shared/plans/teaching-plan.ts';
  import { currentLanguage } from '#shared/text/catalogue.ts';
  import type { ConsolePlan } from '../../state/plan/class-plan.svelte.ts';
  import { t } from './messages.ts';

  /** The meeting's clock in one line, or the plan's length before its first part. Only the teacher may see it. */
  const { plan, teachingPlan }: { readonly plan: ConsolePlan; readonly teachingPlan: TeachingPlan } =
    $props();

  /** The minutes are estimates, so a smaller difference is no news. */
  const NOTABLE_MINUTES = 2;

  const { rows } = $derived(plan.standing);
  const minutesToCome = $derived(
    Math.ceil(rows.reduce((sum, row) => sum + remainingMsOf(row, null, 0), 0) / MINUTE_MS),
  );
  const isPartlyTaught = $derived(rows.some(({ spentMs }) => spentMs !== undefined));

  function timeText(time: number): string {
    return plan.time.toLocal(time).toLocaleTimeString(currentLanguage(), { timeStyle: 'short' });
  }
</script>

{#if plan.reading === null}
  <p class="truncate text-soft">
    <bdi class="text-strong">{planTitle(teachingPlan)}</bdi>
    {#if plan.next !== null || plan.onWall[0]?.state === 'running'}
      ·
      {isPartlyTaught
        ? t('clock.rest', { minutes: minutesToCome })
        : t('clock.planned', { minutes: JOINING_MINUTES + minutesToCome })}
    {/if}
  </p>
{:else}
  {const { minute, minutes, behind, endsAt } = $derived(plan.reading)}
  <p class="truncate tabular">
    <b>{t('clock.minute', { minute, minutes })}</b>
    {#if behind >= NOTABLE_MINUTES}
      · <b class="text-info">{t('clock.behind', { minutes: behind })}</b>
    {:else}
      · {-behind >= NOTABLE_MINUTES ? t('clock.ahead', { minutes: -behind }) : t('clock.onTime')}
    {/if}
    <span class="text-soft">· {t('clock.ends', { time: timeText(endsAt) })}</span>
  </p>
{/if}
