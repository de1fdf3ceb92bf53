<script lang="ts">
  import { LEVELS, type LevelProgress } from '#shared/practice/levels.ts';
  import Icon from '#client/src/ui/Icon.svelte';
  import { check } from '#client/src/ui/icons.ts';
  import { t } from './messages.ts';

  /** A dot for each level, ticked if the learner is past it. */
  const { level, isFinished }: Pick<LevelProgress, 'level' | 'isFinished'> = $props();

  const passed = $derived(isFinished ? LEVELS.length : level - 1);
</script>

<span
  class={['dots h-stack gap-1', { isFinished }]}
  role="img"
  aria-label={t('levelsPassed', { passed, levels: LEVELS.length })}
>
  {#each LEVELS as dot (dot)}
    <span class={['dot centered', { isPassed: dot <= passed }]}>
      {#if dot <= passed}<Icon path={check} size={11} />{/if}
    </span>
  {/each}
</span>

<style>
  .dots {
    --tone: var(--accent);
    flex: none;
  }
  .isFinished {
    --tone: var(--ok);
  }
  .dot {
    width: 1rem;
    height: 1rem;
    border: 1.5px solid var(--line-strong);
    border-radius: 50%;
    color: var(--on-ink);
    transition: background var(--gentle);
  }
  .isPassed {
    border-color: var(--tone);
    background: var(--tone);
  }
  .dot :global(svg) {
    stroke-width: 4;
  }
</style>
