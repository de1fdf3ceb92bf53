<script lang="ts">
  import type { Headline } from '#shared/analysis/situation.ts';
  import OutcomeMark from '#client/src/ui/OutcomeMark.svelte';
  import { SIGNS, type ClusterOutcome } from '../headline/headline-style.ts';

  /** A cluster's outcome as a shape that means the same as its colour. `size`: any CSS length. */
  type Props = {
    readonly outcome: ClusterOutcome;
    readonly headline?: Headline | 'cut' | undefined;
    readonly size?: string;
  };
  let { outcome, headline = 'serving', size = '1.1em' }: Props = $props();
  const sign = $derived(
    outcome === 'conflicts' || outcome === 'split-brain' || outcome === 'no-quorum' ? outcome : headline,
  );
</script>

{#if outcome === 'lost' || outcome === 'ok'}
  <OutcomeMark {outcome} {size} />
{:else if outcome === 'refused' || outcome === 'unanswered'}
  <OutcomeMark outcome={outcome === 'refused' ? 'fail' : 'info'} {size} />
{:else if outcome !== 'unseen'}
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
