<script lang="ts">
  import { PAINTING_STEPS, type PaintingStep } from '#shared/boards/canvas/painting-steps.ts';
  import { stepsOf } from '#shared/plans/minutes.ts';
  import type { PlanItem } from '#shared/plans/teaching-plan.ts';
  import { roundName } from '#client/src/features/round/round-title.ts';
  import Button from '#client/src/ui/Button.svelte';
  import { pathOf } from '#client/src/ui/router.ts';
  import { rightAnswerOf } from '../item-rows.ts';
  import { ownLessonOf } from '../sources/own-lessons.svelte.ts';
  import { checkMinutes, checkTitle, minutesIn } from './field-checks.ts';
  import { t } from './messages.ts';
  import SavedField from './SavedField.svelte';

  /** What can be changed in the selected part of a plan. */
  type Props = {
    readonly item: PlanItem;
    readonly onchange: (item: PlanItem) => void;
    /** Opens the dialog of a case or a question. */
    readonly onopen: (kind: 'case' | 'question') => void;
  };
  const { item, onchange, onopen }: Props = $props();

  const ticked = $derived(stepsOf(item));
  let wasTickRefused = $state(false);

  function tick(step: PaintingStep, box: HTMLInputElement): void {
    const steps = PAINTING_STEPS.filter((one) => (one === step ? box.checked : ticked.includes(one)));
    wasTickRefused = steps.every((one) => one === 'compare');
    if (wasTickRefused) box.checked = true;
    else if (item.kind === 'round') onchange({ ...item, steps });
  }
</script>

{#if ticked.length > 0}
  <div class="h-wrap" role="group" aria-label={t('steps')}>
    {#each PAINTING_STEPS as step (step)}
      <label class="h-stack text-s">
        <input
          type="checkbox"
          checked={ticked.includes(step)}
          onchange={({ currentTarget }) => tick(step, currentTarget)}
        />
        {step === 'compare' ? t('compare') : roundName(step)}
      </label>
    {/each}
  </div>
  {#if wasTickRefused}<p class="text-s text-info text-strong" role="alert">{t('needsRound')}</p>{/if}
{:else if item.kind === 'round' || item.kind === 'lesson'}
  <p class="text-s"><a href={pathOf({ name: 'lesson', id: item.part })} target="_blank">{t('preview')}</a></p>
{:else if item.kind === 'own-lesson'}
  {#if typeof ownLessonOf(item.draft) !== 'string'}
    <p class="text-s"><a href={pathOf({ name: 'editor', id: item.draft })}>{t('editLesson')}</a></p>
  {/if}
{:else if item.kind === 'case'}
  <div><Button aria-haspopup="dialog" onclick={() => onopen('case')}>{t('editCase')}</Button></div>
{:else if item.kind === 'question'}
  {const answer = $derived(rightAnswerOf(item))}
  <div class="h-stack h-wrap gap-3">
    <Button aria-haspopup="dialog" onclick={() => onopen('question')}>{t('editQuestion')}</Button>
    {#if answer !== null}<p class="text-s text-soft break-anywhere">{t('rightAnswer', { answer })}</p>{/if}
  </div>
{:else}
  <div class="pause">
    <SavedField
      label={t('pauseTitle')}
      value={item.title}
      check={checkTitle}
      onsave={(title) => onchange({ ...item, title })}
    />
    <SavedField
      label={t('pauseMinutes')}
      inputmode="numeric"
      value={String(item.minutes)}
      check={checkMinutes}
      onsave={(text) => onchange({ ...item, minutes: minutesIn(text) })}
    />
  </div>
  <p class="text-s text-soft">{t('pauseText')}</p>
{/if}

<style>
  label {
    min-height: 2.5rem;
    padding-inline: var(--space-2) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
    cursor: pointer;
  }
  input {
    width: 1.1rem;
    height: 1.1rem;
    accent-color: var(--accent);
  }
  .pause {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(5.5rem, 1fr);
    align-items: start;
    gap: var(--space-3);
  }
  @media (pointer: coarse) {
    label {
      min-height: var(--target);
    }
  }
</style>
