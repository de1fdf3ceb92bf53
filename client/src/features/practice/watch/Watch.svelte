<script lang="ts">
  import type { Demonstration } from '#shared/practice/skill.ts';
  import Button from '#client/src/ui/Button.svelte';
  import Picture from '../../slides/Picture.svelte';
  import { demonstrationSteps } from './demonstration-steps.ts';
  import { t } from './messages.ts';

  /** Plays a case on the engine, in the picture that lessons use. */
  const { demonstration }: { readonly demonstration: Demonstration } = $props();

  const steps = $derived(demonstrationSteps(demonstration));
  /** Counts the presses, because each starts the motion again, also that of a single picture. */
  let presses = $state(0);
  const index = $derived(presses % steps.length);
  const step = $derived(steps[index]);
  const isLast = $derived(index === steps.length - 1);
</script>

{#snippet button()}
  <Button size="s" tone={isLast ? 'plain' : 'primary'} onclick={() => presses++}>
    {isLast ? t('again') : t('next')}
  </Button>
{/snippet}

<!-- The demonstration's own caption is enough for a single picture. -->
{#if steps.length > 1}
  <div class="controls">
    <p class="text-strong" role="status">
      <span class="text-soft">{t('step', { number: index + 1, of: steps.length })}</span>
      {#each step?.sentences ?? [] as sentence, line (line)}
        {#if line > 0}<br />{/if}{sentence}
      {/each}
    </p>
    {@render button()}
  </div>
{/if}
<div class="scene"><Picture scene={step?.scene ?? null} showing={String(presses)} prefersCompact /></div>
{#if steps.length === 1}<div>{@render button()}</div>{/if}

<style>
  .controls {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: var(--space-2);
  }
  .scene {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 30em;
    font-size: 0.875rem;
  }
  @media (max-width: 32rem) {
    .scene {
      min-height: 6em;
    }
  }
</style>
