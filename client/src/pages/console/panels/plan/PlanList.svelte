<script lang="ts">
  import BookOpen from '@lucide/svelte/icons/book-open';
  import Check from '@lucide/svelte/icons/check';
  import MessageCircleQuestion from '@lucide/svelte/icons/message-circle-question-mark';
  import Pencil from '@lucide/svelte/icons/pencil';
  import Presentation from '@lucide/svelte/icons/presentation';
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import { itemMinutes } from '#shared/plans/minutes.ts';
  import { isAsked, type PlanPosition } from '#shared/plans/next-item.ts';
  import type { PlanItem, TeachingPlan } from '#shared/plans/teaching-plan.ts';
  import { itemKindText, itemTitle, planTitle } from '#shared/plans/titles.ts';
  import Button from '#client/src/ui/Button.svelte';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { currentItemOf } from '../../state/plan/outline.ts';
  import { startItem } from '../../state/plan/start-item.ts';
  import { t } from './messages.ts';

  /** The class's plan, with a button for each item. The console may be on the projector, so it shows no answers. */
  type Props = {
    readonly classroom: ConsoleClassroom;
    readonly teachingPlan: TeachingPlan;
    readonly position: PlanPosition;
  };
  const { classroom, teachingPlan, position }: Props = $props();

  const ICONS = {
    round: Smartphone,
    lesson: BookOpen,
    'own-lesson': BookOpen,
    case: Pencil,
    question: MessageCircleQuestion,
    pause: Presentation,
  };

  const { items, next } = $derived(position);
  const { started, given } = $derived(classroom.plan.standing);
  const current = $derived(currentItemOf(classroom));
  const minutes = $derived(itemMinutes({ ...teachingPlan, items: [...items] }));
  const minutesLeft = $derived(
    items.reduce((sum, item, index) => sum + (isToCome(item, index) ? (minutes[index] ?? 0) : 0), 0),
  );

  function isToCome({ id }: PlanItem, index: number): boolean {
    return next !== null && index >= items.indexOf(next) && !started.includes(id);
  }

  function titleOf(item: PlanItem): string {
    const isSecret = item.kind === 'question' && classroom.isPresenting && !started.includes(item.id);
    return isSecret ? itemKindText(item) : itemTitle(item);
  }
</script>

<p class="text-soft break-anywhere">
  <LessonText text={t('minutesLeft', { title: planTitle(teachingPlan), minutes: minutesLeft })} inline />
</p>
<ol>
  {#each items as item, index (item.id)}
    {const isCurrent = $derived(item === current)}
    {const isDone = $derived(started.includes(item.id) && !isCurrent)}
    {const Icon = $derived(ICONS[item.kind])}
    {const title = $derived(titleOf(item))}
    {const action = $derived(isDone ? t('again') : t(isAsked(item) ? 'ask' : 'start'))}
    <li class={['h-stack gap-3', { done: isDone }]} aria-current={isCurrent ? 'step' : undefined}>
      <span class="icon">
        {#if isDone}
          <Check size={20} role="img" aria-label={t('started')} />
        {:else}
          <Icon size={20} aria-hidden="true" />
        {/if}
      </span>
      <div class="break-anywhere">
        <p class={isDone ? 'text-soft' : 'text-strong'}><LessonText text={title} inline /></p>
        <p class="text-s text-soft">
          {t('facts', { kind: itemKindText(item), minutes: minutes[index] ?? 0 })}
        </p>
        {#if item.kind === 'lesson' && given.includes(item.part) && !isCurrent}
          <p class="text-s text-soft">{t('replacesMarks')}</p>
        {/if}
      </div>
      {#if isCurrent}
        <span class="state text-s text-soft">{t(item.kind === 'pause' ? 'currentPause' : 'current')}</span>
      {:else}
        <Button
          size="s"
          tone={item === next ? 'primary' : isDone ? 'quiet' : 'plain'}
          aria-label={t('action', { action, title })}
          onclick={() => void startItem(classroom, item)}
        >
          {action}
        </Button>
      {/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    margin-inline: calc(-1 * var(--space-3));
  }
  li {
    padding: var(--space-2) var(--space-3);
    line-height: 1.25;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li > div {
    flex: 1;
    min-width: 0;
  }
  li > :global(.button) {
    flex: none;
    min-width: 4.75rem;
  }
  .icon {
    display: flex;
    color: var(--ink-soft);
  }
  .done .icon {
    color: var(--ok);
  }
  .state {
    white-space: nowrap;
  }
  [aria-current] {
    border-radius: var(--radius-m);
    background: var(--accent-tint);
  }
  li[aria-current],
  [aria-current] + li {
    border-top-color: transparent;
  }
  [aria-current] .icon {
    color: var(--accent);
  }
</style>
