<script lang="ts">
  import { accountOf } from '#shared/analysis/network/account.ts';
  import { inOrder, sideName } from '#shared/analysis/sides.ts';
  import KeyServices from '#client/src/diagrams/status/KeyServices.svelte';
  import { t } from '#client/src/diagrams/status/messages.ts';
  import { sideStateText } from '#client/src/diagrams/status/situation-text.ts';
  import type { LiveCluster } from '#client/src/live/live-cluster.svelte.ts';

  /** What the headline has no room for: the keys that a side cannot serve and, for screen readers, every side's state. */
  const { live }: { readonly live: LiveCluster } = $props();

  /** More lines would take the picture's room. */
  const PARTLY_SERVED_MAX = 2;
  const { simulation, situation, networkView } = $derived(live.pastView ?? live);
  const groups = $derived(networkView?.groups ?? []);
  const sides = $derived(
    situation === null || simulation === null ? [] : inOrder(accountOf(simulation, situation).sides, groups),
  );
  const partlyServed = $derived(
    sides.filter(({ keys }) => Object.values(keys).some((service) => service !== 'read-write')),
  );
</script>

<div data-partly-served={partlyServed.length > 0 ? '' : undefined}>
  {#each partlyServed.slice(0, PARTLY_SERVED_MAX) as side (side.nodes[0])}
    <b>{sideName(side, groups, sides)}</b>
    <KeyServices keys={side.keys} most={2} />
  {/each}
</div>
{#if sides.length > 1}
  <ul class="unseen">
    {#each sides as side (side.nodes[0])}
      <li>{t('namedSide', { side: sideName(side, groups, sides), state: sideStateText(side) })}</li>
    {/each}
  </ul>
{/if}

<style>
  div {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 0.5em;
    font-size: var(--wall-small);
  }
</style>
