<script lang="ts">
  import { builtInPlan, weekOf, type MeetingId } from '#shared/plans/built-in-plans.ts';
  import { itemMinutes, planMinutes } from '#shared/plans/minutes.ts';
  import { hasHad } from '#shared/plans/rows.ts';
  import { itemTitle } from '#shared/plans/titles.ts';
  import { meetingTitle } from '#shared/lessons/titles.ts';
  import { learningRecord } from '#client/src/features/browser-data/learning-record.ts';
  import { soloLink } from '#client/src/features/lesson-picker/links.ts';
  import { meetingPlanLink, meetingRehearsalLink } from '#client/src/features/lesson-picker/meeting-links.ts';
  import { t as pickerText } from '#client/src/features/lesson-picker/messages.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { pathOf } from '#client/src/ui/router.ts';
  import { isStaticSite } from '#client/src/ui/site.ts';
  import type { ClassStarter } from '#client/src/features/start-class/class-starter.svelte.ts';
  import { t } from './messages.ts';

  /** One meeting of the core course. Each part's title opens its preview. */
  type Props = {
    readonly id: MeetingId;
    /** IDs of the lessons and rounds that the teacher's class has had. */
    readonly given: readonly string[];
    readonly starter: ClassStarter;
  };
  const { id, given, starter }: Props = $props();

  const plan = $derived(builtInPlan(id));
  const items = $derived(plan.items.filter((item) => 'part' in item));
  const minutes = $derived(itemMinutes(plan));
  const title = $derived(meetingTitle(id));
  /** Other plans share parts with a meeting, so only all of them make it taught. */
  const isTaught = $derived(items.every(({ part }) => hasHad(given, part)));
  const labelOf = (action: string): string => pickerText('action', { title, action });
</script>

<li class="meeting card">
  <p class="text-s text-strong text-accent">
    {t('meeting', { number: weekOf(plan) ?? 0, minutes: planMinutes(plan) })}
    {#if isTaught}<span class="tag tint-ok text-ok text-xs">{t('taught')}</span>{/if}
  </p>
  <h3 class="text-l">{title}</h3>
  <ol>
    {#each items as item, index (item.id)}
      <li>
        <span class="part">
          <a
            href={pathOf({ name: 'lesson', id: item.part })}
            aria-label={pickerText('action', { title: itemTitle(item), action: pickerText('preview') })}
          >
            {itemTitle(item)}
          </a>
          {#if learningRecord.isFinished(item.part)}
            <span class="tag tint-ok text-ok text-xs">{pickerText('finished')}</span>
          {/if}
        </span>
        {#if item.kind === 'round'}<span class="tag tint-accent text-xs">{t('round')}</span>{/if}
        <span class="minutes text-s text-soft">{t('at', { minute: minutes[index] ?? 0 })}</span>
      </li>
    {/each}
  </ol>
  <div class="actions h-wrap">
    {#if isStaticSite}
      <Button href={soloLink(items[0]?.part ?? '')} aria-label={labelOf(pickerText('tryAlone'))}>
        {pickerText('tryAlone')}
      </Button>
    {:else}
      <Button
        aria-label={labelOf(pickerText('teach'))}
        aria-disabled={starter.isOpening}
        onclick={() => void starter.teach(plan)}
      >
        {pickerText('teach')}
      </Button>
    {/if}
    <Button href={meetingPlanLink(id)} aria-label={labelOf(t('see'))}>{t('see')}</Button>
    <Button href={meetingRehearsalLink(id)} aria-label={labelOf(pickerText('rehearse'))}>
      {pickerText('rehearse')}
    </Button>
  </div>
</li>

<style>
  .meeting {
    display: flex;
    flex-direction: column;
  }
  ol {
    margin-block: var(--space-2);
  }
  ol li {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    border-top: 1px solid var(--line);
  }
  .part {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: center;
    column-gap: var(--space-2);
    min-width: 0;
  }
  a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
  }
  .tag {
    padding: 1px var(--space-2);
    border-radius: var(--radius-pill);
    font-weight: 650;
  }
  .minutes {
    white-space: nowrap;
  }
  .actions {
    margin-top: auto;
  }
  .actions > :global(.button.button) {
    flex-grow: 1;
    padding-inline: var(--space-3);
  }
</style>
