<script lang="ts">
  import { onMount } from 'svelte';
  import { findBuiltInPlan } from '#shared/plans/built-in-plans.ts';
  import { PlanError } from '#shared/plans/parse-plan.ts';
  import { PLAN_VERSION, type TeachingPlan } from '#shared/plans/teaching-plan.ts';
  import { linkParameters } from '#client/src/features/lesson-picker/link-parameters.ts';
  import { PLAN_PAGES } from '#client/src/features/lesson-picker/meeting-links.ts';
  import { unpackPlan } from '#client/src/features/lesson-picker/packed-plan.ts';
  import { t as common } from '#client/src/text/messages.ts';
  import Page from '#client/src/ui/Page.svelte';
  import { router } from '#client/src/ui/router.svelte.ts';
  import { pathOf } from '#client/src/ui/router.ts';
  import DeletePlanButton from './DeletePlanButton.svelte';
  import { t } from './messages.ts';
  import OpenPlan from './OpenPlan.svelte';
  import { editPlanLink } from './plan-address.ts';
  import { openClassPlan } from './sources/class-plan.svelte.ts';
  import { newId } from '#client/src/features/own-plans/editable-plan.ts';
  import { keepPlan, openOwnPlan } from '#client/src/features/own-plans/own-plans.svelte.ts';

  /** `/plan/ID`: finds the plan that the address names, or says why there is none. */
  const { id }: { readonly id: string } = $props();

  /** Opening a second link in the same tab loads no page, and changes only the query or the fragment. */
  const packed = $derived.by(() => {
    void router.query;
    return linkParameters(location.search + location.hash).plan ?? '';
  });
  const code = $derived(router.query.get('code') ?? '');

  onMount(() => {
    if (id === PLAN_PAGES.new) router.go(editPlanLink(keepPlan(startingPlan())), 'replace');
  });

  /** Most plans begin with the live class, and an empty list would not show what a row is. */
  function startingPlan(): TeachingPlan {
    const items: TeachingPlan['items'] = [{ id: 'live-class', kind: 'round', part: 'live-class' }];
    return { version: PLAN_VERSION, id: newId(), title: '', items };
  }
</script>

{#snippet problem(text: string, isStored = false)}
  <Page title={t('unopened')}>
    <div class="v-stack contained gap-3">
      <h1>{t('unopened')}</h1>
      <p class="break-anywhere">{text}</p>
      <p><a href={pathOf({ name: 'lessons' })}>{t('allPlans')}</a></p>
      {#if isStored}
        <div><DeletePlanButton {id} /></div>
      {/if}
    </div>
  </Page>
{/snippet}

{#if id === PLAN_PAGES.class}
  {#await openClassPlan(code)}
    <Page title={common('loading')}><p role="status">{common('loading')}</p></Page>
  {:then source}
    {#if source instanceof PlanError}{@render problem(source.message)}{:else}<OpenPlan {source} />{/if}
  {/await}
{:else if id === PLAN_PAGES.shared}
  {const plan = $derived(unpackPlan(packed))}
  {#if plan instanceof PlanError}
    {@render problem(plan.message)}
  {:else}
    {#key plan}<OpenPlan source={{ plan, from: 'link' }} />{/key}
  {/if}
{:else if id !== PLAN_PAGES.new}
  {const plan = $derived(findBuiltInPlan(id))}
  {const source = $derived(plan === null ? openOwnPlan(id) : ({ plan, from: 'product' } as const))}
  {#if source === null}
    {@render problem(t('unknown'))}
  {:else if source instanceof PlanError}
    {@render problem(source.message, true)}
  {:else}
    <OpenPlan {source} />
  {/if}
{/if}
