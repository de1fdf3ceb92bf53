<script lang="ts">
  import { shownText } from '#shared/scene/contents.ts';
  import type { Bar } from '#shared/scene/timeline/model.ts';
  import { widthOf } from '#shared/text/width.ts';
  import NoteLine from '../stage/parts/NoteLine.svelte';
  import SceneIcon from '../stage/parts/SceneIcon.svelte';
  import ValueChip from '../stage/parts/ValueChip.svelte';

  /** What came of a request: the `core` fits inside its bar, and the `details` are the rest. */
  const { bar, part }: { readonly bar: Bar; readonly part: 'core' | 'details' | 'all' } = $props();

  const ICONS = {
    planned: 'planned',
    open: 'waiting',
    ok: 'ok',
    fail: 'refused',
    info: 'unanswered',
  } as const;
  /** Characters. A quick request must not look slow because of its text. */
  const SHORT = 8;
  /** Milliseconds. */
  const SLOW = 1000;

  const isSlow = $derived((bar.until ?? Infinity) - bar.from >= SLOW);
  const isShort = $derived(widthOf([bar.outcome, ...bar.got.map(shownText)].join('')) <= SHORT);
  const isInside = $derived(isShort || (isSlow && bar.got.length === 0));
</script>

{#if part !== 'details' && (bar.got.length === 0 || (part === 'core' && !isInside))}
  <span class={['outcome', bar.mark]}><SceneIcon name={ICONS[bar.mark]} /></span>
{/if}
{#if part === 'all' || isInside === (part === 'core')}
  {#each bar.got as value, i (i)}<ValueChip {value} />{/each}
  {#if bar.outcome !== ''}<span class={['outcome', bar.mark]}>{bar.outcome}</span>{/if}
{/if}
{#if part !== 'core'}
  {#each bar.notes as note, i (i)}<NoteLine {note} />{/each}
  {#if bar.anomaly !== null}<span class="anomaly tint-fail text-fail"
      ><SceneIcon name="anomaly" />{bar.anomaly}</span
    >{/if}
{/if}

<style>
  .outcome {
    color: var(--ink-soft);
    font-weight: 700;
  }
  .outcome :global(svg) {
    margin: 0;
  }
  .ok {
    color: var(--ok);
  }
  .fail {
    color: var(--fail);
  }
  .info {
    color: var(--info);
  }
  .anomaly {
    padding: 0 0.3em;
    border-radius: 0.3em;
    font-weight: 700;
    white-space: nowrap;
  }
</style>
