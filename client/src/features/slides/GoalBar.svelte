<script lang="ts">
  import type { GoalProgress } from '#shared/teaching/slide.ts';
  import LessonText from '#client/src/ui/LessonText.svelte';
  import Fitted from '../frame/Fitted.svelte';
  import { t } from './messages.ts';

  /** How many clusters have reached the goal. */
  type Props = {
    readonly goal: GoalProgress;
    /** False where the goal is on the slide already. */
    readonly showsText: boolean;
    /** Nobody can reach it any more. */
    readonly isClosed?: boolean;
  };
  const { goal, showsText, isClosed = false }: Props = $props();
</script>

<div class={['goal', { reached: goal.reached > 0 }]}>
  <b>{t('goal')}</b>
  <Fitted maxHeight="calc(3 * var(--unit))">
    {#if showsText}
      <p><LessonText text={goal.text} /></p>
    {/if}
  </Fitted>
  <strong class="tabular" role="status">
    {isClosed && goal.reached === 0
      ? t('goalMissed', { of: goal.clusters })
      : t('goalProgress', { reached: goal.reached, of: goal.clusters })}
  </strong>
</div>

<style>
  .goal {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: 0.8em;
    padding: 0.45em 0.9em;
    border-radius: 0.6em;
    background: var(--accent-tint);
    font-size: var(--type-m);
  }
  .reached {
    background: var(--ok-tint);
  }
  .reached strong {
    color: var(--ok);
  }
</style>
