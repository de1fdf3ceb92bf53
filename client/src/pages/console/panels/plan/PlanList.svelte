<script lang="ts">
  import BookOpen from '@lucide/svelte/icons/book-open';
  import Check from '@lucide/svelte/icons/check';
  import MessageCircleQuestion from '@lucide/svelte/icons/message-circle-question-mark';
  import Pencil from '@lucide/svelte/icons/pencil';
  import Presentation from '@lucide/svelte/icons/presentation';
  import Smartphone from '@lucide/svelte/icons/smartphone';
  import type { TeachingPlan } from '#shared/plans/teaching-plan.ts';
  import { planTitle } from '#shared/plans/plan-title.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import type { ConsoleClassroom } from '../../state/console-classroom.svelte.ts';
  import { rowTitleOf } from '../../state/plan/row-text.ts';
  import { t } from './messages.ts';
  import RowActions from './RowActions.svelte';
  import RowFacts from './RowFacts.svelte';

  /** The class's plan, with buttons for each row. The console may be on the projector, so it shows no answers. */
  type Props = { readonly classroom: ConsoleClassroom; readonly teachingPlan: TeachingPlan };
  const { classroom, teachingPlan }: Props = $props();

  const ICONS = {
    round: Smartphone,
    lesson: BookOpen,
    'own-lesson': BookOpen,
    case: Pencil,
    question: MessageCircleQuestion,
    pause: Presentation,
  };

  const { plan, isPresenting } = $derived(classroom);
  const { rows } = $derived(plan.standing);
  const [top] = $derived(plan.onWall);
  const toCome = $derived(rows.filter(({ state }) => state === 'to-come'));
  const minutesLeft = $derived(toCome.reduce((sum, { minutes }) => sum + minutes, 0));
  const behind = $derived(isPresenting ? 0 : (plan.reading?.behind ?? 0));
</script>

<p class="text-soft break-anywhere" role="status">
  <LessonText text={t('minutesLeft', { title: planTitle(teachingPlan), minutes: minutesLeft })} inline />
  {#if behind > 0}· <b class="text-info">{t('clock.behind', { minutes: behind })}</b>{/if}
</p>
<ol>
  {#each rows as row (row.item.id)}
    {const { item, state } = $derived(row)}
    {const isDone = $derived(state === 'done' && row !== top)}
    {const Icon = $derived(ICONS[item.kind])}
    <li class={['h-stack h-wrap', { isDone }]} aria-current={row === top ? 'step' : undefined}>
      <span class="icon">
        {#if isDone}<Check size={20} aria-hidden="true" />{:else}<Icon size={20} aria-hidden="true" />{/if}
      </span>
      <div class="about break-anywhere">
        <p class={isDone || state === 'left-out' ? 'text-soft' : 'text-strong'}>
          <LessonText text={rowTitleOf(row, isPresenting)} inline />
        </p>
        <RowFacts {classroom} {row} />
      </div>
      <div class="actions h-wrap gap-1"><RowActions {classroom} {row} size="s" /></div>
    </li>
  {/each}
</ol>
{#if toCome.length > 1}<p class="text-s text-soft">{t('skipText')}</p>{/if}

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
  .about {
    flex: 1 1 12rem;
    min-width: 0;
  }
  .actions {
    margin-inline-start: auto;
  }
  .icon {
    display: flex;
    color: var(--ink-soft);
  }
  .isDone .icon {
    color: var(--ok);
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
