<script lang="ts">
  import type { Headline } from '../../../../shared/analysis/situation.ts';
  import OutcomeMark from '../../ui/OutcomeMark.svelte';
  import { SIGNS, type Fate } from './headline-look.ts';

  /** A cluster's fate as a shape, which says the same as its colour. `size`: any length of CSS. */
  type Props = {
    readonly fate: Fate;
    readonly headline?: Headline | 'cut' | undefined;
    readonly size?: string;
  };
  let { fate, headline = 'serving', size = '1.1em' }: Props = $props();
  const sign = $derived(
    fate === 'conflicts' || fate === 'split-brain' || fate === 'no-quorum' ? fate : headline,
  );
</script>

{#if fate === 'lost' || fate === 'fail' || fate === 'info' || fate === 'ok'}
  <OutcomeMark outcome={fate} {size} />
{:else if fate !== 'unseen'}
  <svg viewBox="-13 -13 26 26" width={size} height={size} aria-hidden="true"><path d={SIGNS[sign]} /></svg>
{/if}

<style>
  svg {
    flex: none;
    fill: none;
    stroke: currentcolor;
    stroke-width: 3.6;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
</style>
