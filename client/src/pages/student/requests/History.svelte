<script lang="ts">
  import { t } from '../messages.ts';
  import type { OwnNodeView } from '../node/own-node-view.ts';
  import type { LocalNode } from '../state/seat.svelte.ts';
  import RequestOutcome from '../node/RequestOutcome.svelte';
  import Sending from './Sending.svelte';

  /** Everything asked at this node, newest first, each with how it ended. */
  let { seat, nodeView }: { readonly seat: LocalNode; readonly nodeView: OwnNodeView } = $props();

  const SHOWN = 5;
  const earlier = $derived(nodeView.operations.slice(SHOWN));
</script>

<section class="card v-stack" id="history" aria-labelledby="history-title">
  <h2 class="eyebrow" id="history-title">{t('history')}</h2>
  {#if nodeView.operations.length === 0 && seat.pendingRequests.list.length === 0}
    <p class="text-s text-faint">
      {t('historyEmpty')}
    </p>
  {/if}
  <ol>
    {#each seat.pendingRequests.list.toReversed() as pending (pending.ref)}
      <li><Sending {pending} ondismiss={() => seat.pendingRequests.dismiss(pending.ref)} /></li>
    {/each}
    {#each nodeView.operations.slice(0, SHOWN) as record (record.id)}
      <li><RequestOutcome {record} now={seat.clock.now} form="entry" /></li>
    {/each}
  </ol>
  {#if earlier.length > 0}
    <details>
      <summary class="text-s text-strong">{t('earlier', { count: earlier.length })}</summary>
      <ol>
        {#each earlier as record (record.id)}
          <li><RequestOutcome {record} now={seat.clock.now} form="entry" /></li>
        {/each}
      </ol>
    </details>
  {/if}
</section>

<style>
  .card {
    scroll-margin-top: 4.5rem;
  }
  li {
    padding: var(--space-3) 0;
    border-top: 1px solid var(--line);
  }
  li:first-child {
    border-top: 0;
  }
  summary {
    min-height: var(--target);
    padding-top: var(--space-3);
    border-top: 1px solid var(--line);
  }
</style>
