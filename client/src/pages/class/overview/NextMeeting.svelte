<script lang="ts">
  import { JOINING_MINUTES } from '#shared/lessons/courses.ts';
  import {
    builtInPlan,
    meetingNumberOf,
    MEETING_PLAN_IDS,
    successorOf,
  } from '#shared/plans/built-in-plans.ts';
  import { continuationOf, hasHad, partOf, skippedParts, upcomingPlan } from '#shared/plans/continuation.ts';
  import { isBuiltInPlanId } from '#shared/plans/ids.ts';
  import { itemMinutes } from '#shared/plans/minutes.ts';
  import { positionInPlan } from '#shared/plans/next-item.ts';
  import type { PlanItem, TeachingPlan } from '#shared/plans/teaching-plan.ts';
  import { itemTitle, planName } from '#shared/plans/titles.ts';
  import type { ClassProgress } from '#shared/wire/class-progress.ts';
  import {
    classPlanLink,
    meetingPlanLink,
    meetingRehearsalLink,
  } from '#client/src/features/lesson-picker/meeting-links.ts';
  import { goToClass } from '#client/src/features/own-classes/go-to-console.ts';
  import Button from '#client/src/ui/Button.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import { pathOf } from '#client/src/ui/router.ts';
  import { t } from './messages.ts';
  import SkippedParts from './SkippedParts.svelte';

  /** The plan that a class has next, or is in the middle of. */
  const { code, progress }: { readonly code: string; readonly progress: ClassProgress } = $props();

  const id = $props.id();
  const { teachingPlan, students } = $derived(progress);
  const plan = $derived(teachingPlan === null ? builtInPlan(MEETING_PLAN_IDS[0]) : upcomingPlan(progress));
  const isStored = $derived(plan !== null && plan === teachingPlan);
  const started = $derived(isStored ? progress.started : []);
  const position = $derived(plan && positionInPlan({ teachingPlan: plan, started, students }));
  const skipped = $derived(skippedParts(progress));
  const continuation = $derived(continuationOf(progress));
  const hasBegun = $derived(position?.items.some(isTaught) === true);
  const changeLink = $derived(`${classPlanLink(code)}&edit`);

  /** A round or lesson that was only opened has not been taught. */
  function isTaught(item: PlanItem): boolean {
    return started.includes(item.id) && (partOf(item) === null || hasHad(progress.given, partOf(item)));
  }

  function stateOf(item: PlanItem, index: number, minutes: number): string {
    if (isStored && item.id === continuation.stoppedIn?.id) return t('next.current');
    if (isTaught(item)) return t('next.given');
    const isPassed = index <= (position?.items.findIndex((one) => one === position.place) ?? -1);
    return isPassed ? t('next.skipped') : t('next.minutes', { minutes });
  }

  function endTitle(ended: TeachingPlan): string {
    if (ended.id !== MEETING_PLAN_IDS.at(-1)) return t('next.planDone', { title: planName(ended) });
    return t(skipped.length === 0 ? 'next.doneTitle' : 'next.endTitle');
  }

  function start(other: TeachingPlan): void {
    goToClass(code, { kind: 'plan', plan: other });
  }
</script>

<section class="card break-anywhere" aria-labelledby={id}>
  {#if plan !== null && position !== null}
    {const number = $derived(meetingNumberOf(plan))}
    {const eachMinutes = $derived(itemMinutes({ ...plan, items: [...position.items] }))}
    {const minutes = $derived(eachMinutes.reduce((sum, one) => sum + one, JOINING_MINUTES))}
    {const following = $derived(successorOf(plan))}
    {const followingNumber = $derived(following && meetingNumberOf(following))}
    <p class="text-s text-accent text-strong">
      {number === null
        ? t(hasBegun ? 'next.planBegun' : 'next.planLabel', { minutes })
        : t(hasBegun ? 'next.begun' : 'next.label', { number, minutes })}
    </p>
    <h2 {id} class="text-l"><LessonText text={planName(plan)} inline /></h2>
    <ol>
      {#each position.items as item, index (item.id)}
        <li>
          <span>
            <LessonText text={itemTitle(item)} inline />
            {#if item.kind === 'round'}<span class="kind text-xs text-strong">{t('next.round')}</span>{/if}
          </span>
          <span class="minutes text-s text-soft">{stateOf(item, index, eachMinutes[index] ?? 0)}</span>
        </li>
      {/each}
    </ol>
    <div class="buttons h-wrap">
      <Button href={isStored ? classPlanLink(code) : meetingPlanLink(plan.id)}>{t('next.plan')}</Button>
      {#if isStored}
        <Button href={changeLink}>{t('next.change')}</Button>
      {:else if isBuiltInPlanId(plan.id)}
        <Button href={meetingRehearsalLink(plan.id)}>{t('next.rehearse')}</Button>
      {/if}
      {#if hasBegun && following !== null && followingNumber !== null}
        <Button wide tone="quiet" onclick={() => start(following)}>
          {t('next.skip', { number: followingNumber })}
        </Button>
      {:else if continuation.plan === null && !hasBegun && number !== null}
        <Button wide onclick={() => start(plan)}>{t('next.start', { number })}</Button>
      {/if}
    </div>
  {:else if teachingPlan !== null}
    <h2 {id} class="text-l"><LessonText text={endTitle(teachingPlan)} inline /></h2>
    <p class="text-soft">{t('next.doneText')}</p>
    <div class="buttons h-wrap">
      <Button href={pathOf({ name: 'lessons' })}>{t('next.lessons')}</Button>
      <Button href={changeLink}>{t('next.change')}</Button>
    </div>
  {/if}
  {#if skipped.length > 0}<SkippedParts {code} parts={skipped} />{/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: var(--space-1);
  }
  ol {
    margin-top: var(--space-1);
  }
  li {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--space-3);
    padding-block: var(--space-2);
    border-top: 1px solid var(--line);
  }
  .kind {
    padding: 0.1em 0.6em;
    border-radius: var(--radius-pill);
    background: var(--accent-tint);
    color: var(--accent);
    white-space: nowrap;
  }
  .minutes {
    white-space: nowrap;
  }
  .buttons {
    margin-top: auto;
    padding-top: var(--space-2);
  }
  .buttons > :global(a) {
    flex: 1 1 8rem;
  }
</style>
