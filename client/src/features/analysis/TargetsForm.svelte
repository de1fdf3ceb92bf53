<script lang="ts">
  import type { TargetResult, ServiceTargets } from '#shared/checker/scorecard.ts';
  import type { Analysis } from './analysis.svelte.ts';
  import { t } from './messages.ts';
  import VerdictMark from './VerdictMark.svelte';

  /** The service targets that a class sets in advance, and whether they were met. */
  type Props = {
    readonly analysis: Analysis;
    /** Null if the targets cannot be changed. */
    readonly ontargets: ((targets: ServiceTargets) => void) | null;
  };
  let { analysis, ontargets }: Props = $props();

  const kept = $derived(analysis.analysed?.judgement.targets ?? { availability: null, window: null });
  const marks = { kept: 'ok', broken: 'violated', 'not tested': 'vacuous', unknown: 'unknown' } as const;
  const { availability, window } = $derived(analysis.targets);

  function numberIn(event: Event & { currentTarget: HTMLInputElement }): number | null {
    const { value, valueAsNumber } = event.currentTarget;
    return value === '' || Number.isNaN(valueAsNumber) ? null : valueAsNumber;
  }
</script>

{#snippet outcome(which: TargetResult | null)}
  {#if which !== null}
    <span class="outcome"><VerdictMark verdict={marks[which]} /> {t(`kept.${which}`)}</span>
  {/if}
{/snippet}

<div class="v-stack gap-1 text-s">
  <label>
    <span>{t('availabilityAim')}</span>
    <input
      type="number"
      min="0"
      max="100"
      step="0.1"
      disabled={ontargets === null}
      value={availability === null ? '' : Math.round(availability * 1000) / 10}
      onchange={(event) => {
        const percent = numberIn(event);
        ontargets?.({ ...analysis.targets, availability: percent === null ? null : percent / 100 });
      }}
    />
    {@render outcome(kept.availability)}
  </label>
  <label>
    <span>{t('windowAim')}</span>
    <input
      type="number"
      min="0"
      step="100"
      disabled={ontargets === null}
      value={window ?? ''}
      onchange={(event) => {
        ontargets?.({ ...analysis.targets, window: numberIn(event) });
      }}
    />
    {@render outcome(kept.window)}
  </label>
</div>

<style>
  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-2);
  }
  label > span:first-child {
    flex: 1 1 12rem;
  }
  input {
    width: 6.5rem;
    border-radius: var(--radius-m);
  }
  .outcome {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    font-weight: 700;
  }
</style>
