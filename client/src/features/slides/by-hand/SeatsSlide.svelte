<script lang="ts">
  import ScoreTiles from '../../decisions/ScoreTiles.svelte';
  import SeatMap from '../../decisions/SeatMap.svelte';
  import type { ContentOf } from '../content.ts';
  import Fitted from '../../frame/Fitted.svelte';
  import { t } from './messages.ts';

  /** What a round has left one team with: its hall, and its score. */
  const { content }: { readonly content: ContentOf<'debrief'> } = $props();

  const { report, labels, seats = [] } = $derived(content);
</script>

<div class="seats">
  {#if report === null}
    <p role="status">{content.hasFailed === true ? t('replayFailed') : t('loading')}</p>
  {:else}
    <Fitted><SeatMap {seats} /></Fitted>
    <ScoreTiles score={report.score} {labels} />
  {/if}
</div>

<style>
  .seats {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: 0.8em;
  }
  p {
    place-self: center;
    color: var(--ink-faint);
  }
</style>
