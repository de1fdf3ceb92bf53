<script lang="ts">
  import type { ShownJourney } from '#shared/wire/slow-motion.ts';
  import JourneyPicture from '#client/src/diagrams/journey/JourneyPicture.svelte';
  import { t } from './messages.ts';
  import { stepTextsOf } from './step-text.ts';

  /** A journey's picture above the track of its steps, for the wall's frame. It fills its box. */
  type Props = { readonly shown: ShownJourney; readonly onstep?: (step: number) => void };
  const { shown, onstep }: Props = $props();

  const { journey, step } = $derived(shown);
  const labels = $derived(stepTextsOf(journey).map(({ label }) => label));
</script>

<div class="stage">
  <div><JourneyPicture {journey} index={step} /></div>
  <ol aria-label={t('steps')}>
    {#each labels as label, index (index)}
      <li class={['truncate', { past: index <= step }]} aria-current={index === step ? 'step' : undefined}>
        {#if onstep === undefined}
          <span>{label}</span>
        {:else}
          <button type="button" class="truncate" aria-label={label} onclick={() => onstep(index)}>
            <span>{label}</span>
          </button>
        {/if}
      </li>
    {/each}
  </ol>
</div>

<style>
  .stage {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.7em;
    height: 100%;
    container-type: inline-size;
  }
  ol {
    display: grid;
    grid-auto-columns: minmax(max-content, 1fr);
    grid-auto-flow: column;
    gap: 0.35em;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  li {
    padding-top: 0.3em;
    border-top: 0.25em solid var(--line);
    color: var(--ink-soft);
    font-size: var(--type-s);
    font-weight: 560;
  }
  button {
    display: block;
    width: 100%;
    min-height: 1.5rem;
    padding: 0;
    border: 0;
    outline-offset: -2px;
    background: none;
    color: inherit;
    font: inherit;
    text-align: start;
    cursor: pointer;
  }
  .past {
    border-color: var(--accent);
  }
  [aria-current] {
    color: var(--accent);
    font-weight: 780;
  }
  /* Only the present step's label fits. */
  @container (width < 34em) {
    ol {
      display: flex;
    }
    li {
      flex: 1;
    }
    [aria-current] {
      flex: 1 0 auto;
    }
    li:not([aria-current]) span {
      display: none;
    }
  }
  @media (forced-colors: active) {
    li:not(.past) {
      border-top-style: dotted;
    }
  }
</style>
